package dev.fencing.code.types;

import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Methods;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.code.value.Callee;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the uses of a method or field. A use that cannot be resolved counts if its name matches. */
public record Usages(ProgramIndex module) {
    /**
     * Returns the calls of a method, or of one that it overrides, and the references to them, except in the method
     * itself.
     */
    public List<Mention> calls(Member target) {
        Method method = target.method();
        return find(method.name(), target.in(), method.isPrivate())
                .filter(use -> use.at() instanceof Expression.Call call
                        ? Methods.takes(method, call.arguments().size())
                        : use.at() instanceof Expression.Reference)
                .filter(use -> !use.member().equals(target))
                .filter(use -> use.at()
                        .facts()
                        .owner()
                        .or(() -> types(use).callees().of(use.at()).map(Callee::owner))
                        .map(module.withSupertypes(target.className())::contains)
                        .orElse(true))
                .toList();
    }

    /** Returns the reads and writes of a field. */
    public Stream<Mention> accesses(KnownField field) {
        return find(field.field().name(), field.in(), field.field().isPrivate())
                .filter(use -> !Trees.nameOf(use.at()).isEmpty()
                        && types(use).syntax().variable(use.at()).isEmpty())
                .filter(use -> types(use)
                        .field(use.at())
                        .map(found -> found.in().isSame(field.in()))
                        .orElseGet(() -> field.field().isPrivate()
                                || types(use).owners(use.at()).isEmpty()));
    }

    /**
     * Returns the reads of a field. An enum constant is also read through {@code values()}, {@code valueOf} and its
     * class.
     */
    public Stream<Mention> reads(KnownField field) {
        Stream<Mention> indirect = field.in().type().kind() != TypeDeclaration.Kind.ENUM
                        || field.field().isPrivate()
                ? Stream.empty()
                : module.mentions()
                        .find(field.in().type().name())
                        .filter(use -> use.at() instanceof Expression.ClassLiteral
                                || types(use)
                                        .syntax()
                                        .parent(use.at())
                                        .map(Trees::methodOf)
                                        .filter(Set.of("values", "valueOf")::contains)
                                        .isPresent());
        return Stream.concat(accesses(field).filter(use -> change(use).isEmpty()), indirect);
    }

    /** Returns the assignments, increments and decrements of a field. */
    public List<Mention> writes(KnownField field) {
        return accesses(field)
                .flatMap(use -> change(use).map(at -> new Mention(use.member(), at)).stream())
                .toList();
    }

    /** Returns the field whose initializer or assigned value contains a use. */
    public Optional<KnownField> storedIn(Mention use) {
        return use.member()
                .field()
                .map(field -> new KnownField(use.member().in(), field))
                .or(() -> types(use)
                        .syntax()
                        .store(use.at())
                        .flatMap(store -> types(use).ownField(store.target()))
                        .filter(field -> field.in().isSame(use.member().in())));
    }

    private Optional<Expression> change(Mention use) {
        return types(use).syntax().change(use.at());
    }

    /** Searches the declaring file first, so that a search for any use seldom needs the others. */
    private Stream<Mention> find(String name, Known in, boolean isPrivate) {
        Stream<Mention> others = Stream.of(name)
                .filter(any -> !isPrivate)
                .flatMap(module.mentions()::find)
                .filter(use -> !use.member().in().file().path().equals(in.file().path()));
        return Stream.concat(module.mentions().find(name, in.file()), others);
    }

    private BodyTypes types(Mention use) {
        return BodyTypes.in(module, use.member());
    }
}
