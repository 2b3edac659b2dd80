package dev.fencing.java.program.types;

import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.MethodLookup;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.TypeIndex;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the uses of a method or field. A use that cannot be resolved counts if its name matches. */
public record Usages(ProgramIndex module) {

    /** Some uses of a field's name, by the class that declares the field. Many classes can have one of that name. */
    private record Namesakes(List<Mention> uses, TypeIndex byOwner) {}

    /**
     * Returns the calls of a method, or of one that it overrides, and the references to them, except in the method
     * itself.
     */
    public List<Mention> calls(Member target) {
        return callsAnywhere(target).filter(use -> !use.member().equals(target)).toList();
    }

    /** Returns those in the method itself. */
    Stream<Mention> recursiveCalls(Member target) {
        return callsAnywhere(target).filter(use -> use.member().equals(target));
    }

    /** Returns both. */
    public Stream<Mention> callsAnywhere(Member target) {
        Method method = target.method();
        return find(method.name(), target.in(), method.isPrivate())
                .filter(use -> use.at() instanceof Expression.Call call
                        ? MethodLookup.takes(method, call.arguments().size())
                        : use.at() instanceof Expression.Reference)
                .filter(use -> use.at()
                        .facts()
                        .owner()
                        .or(() -> types(use).callees().of(use.at()).map(Callee::owner))
                        .map(module.withSupertypes(target.className())::contains)
                        .orElse(true));
    }

    /** Returns the reads and writes of a field. */
    public Stream<Mention> accesses(KnownField field) {
        return accesses(field, false);
    }

    /** Nearly all uses of a field are reads, which need not be resolved if only its changes are wanted. */
    private Stream<Mention> accesses(KnownField field, boolean onlyChanges) {
        String name = field.field().name();
        // The stream is lazy, so that a caller who stops in the field's own file causes no search of the others.
        Stream<Mention> others = field.field().isPrivate()
                ? Stream.empty()
                : Stream.of(field).flatMap(each -> possibleAccesses(each, onlyChanges));
        return ownFileFirst(name, field.in(), others)
                .filter(this::mayBeField)
                .filter(use -> types(use)
                        .field(use.at())
                        .map(found -> found.in().isSame(field.in()))
                        .orElseGet(() -> field.field().isPrivate()
                                || types(use).owners(use.at()).isEmpty()));
    }

    /** Returns the uses of a field's name in all files, without those that are known to mean an unrelated class's. */
    private Stream<Mention> possibleAccesses(KnownField field, boolean onlyChanges) {
        String name = field.field().name();
        Namesakes all = module.shared(Namesakes.class, name + " " + onlyChanges, () -> namesakes(name, onlyChanges));
        String owner = field.in().type().qualifiedName();
        return TypeIndex.select(all.uses(), all.byOwner().related(owner)).stream();
    }

    private Namesakes namesakes(String name, boolean onlyChanges) {
        List<Mention> uses = module.mentions()
                .find(name)
                .filter(use -> (!onlyChanges || change(use).isPresent()) && mayBeField(use))
                .toList();
        TypeIndex byOwner = new TypeIndex(module);
        for (int i = 0; i < uses.size(); i++) {
            Optional<KnownField> field = types(uses.get(i)).field(uses.get(i).at());
            if (field.isPresent()) {
                byOwner.add(i, field.get().in().type().qualifiedName());
            } else {
                byOwner.addUnknown(i);
            }
        }
        return new Namesakes(uses, byOwner);
    }

    private boolean mayBeField(Mention use) {
        return !Trees.nameOf(use.at()).isEmpty()
                && types(use).syntax().variable(use.at()).isEmpty();
    }

    /** Returns the accesses of a field, and the calls of its simple getters. */
    public Stream<Mention> aliases(KnownField field) {
        return accesses(field)
                .flatMap(use -> Stream.concat(
                        Stream.of(use),
                        use.member().method().parameters().isEmpty()
                                        && Trees.onlyResult(use.member().method())
                                                .filter(use.at()::equals)
                                                .isPresent()
                                ? calls(use.member()).stream()
                                : Stream.empty()));
    }

    /**
     * Returns the reads of a field. An enum constant is also read through {@code values()}, {@code valueOf} and its
     * class.
     */
    public Stream<Mention> reads(KnownField field) {
        Stream<Mention> indirect = !field.in().isEnum() || field.field().isPrivate()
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
        return accesses(field, true)
                .flatMap(use -> change(use).map(at -> new Mention(use.member(), at)).stream())
                .toList();
    }

    /** Returns the initializer of the variable or field that a use names, and the values that are assigned to it. */
    public Stream<Mention> definitions(Mention use) {
        BodySyntax syntax = types(use).syntax();
        Stream<Mention> local = syntax.variable(use.at()).stream()
                .flatMap(variable -> syntax.sources().assigned(variable).stream())
                .map(value -> new Mention(use.member(), value));
        Stream<Mention> fields = types(use).ownField(use.at()).stream()
                .flatMap(field -> Stream.concat(initialValue(field).stream(), writes(field).stream()));
        return Stream.concat(local, fields);
    }

    public Optional<Mention> initialValue(KnownField field) {
        return field.field()
                .initializer()
                .map(value -> new Mention(
                        BodyTypes.in(module, field.in(), Optional.empty()).member(), value));
    }

    /**
     * Returns all expressions in some code and, transitively, in the code that {@code next} returns for each of them.
     */
    public static List<Expression> slice(Stream<Mention> start, Function<Mention, Stream<Mention>> next) {
        Set<Expression> visited = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Expression> all = new ArrayList<>();
        for (Deque<Mention> pending = new ArrayDeque<>(start.toList()); !pending.isEmpty(); ) {
            Mention code = pending.pop();
            if (visited.add(code.at())) {
                Trees.forEachExpression(code.at(), each -> {
                    all.add(each);
                    next.apply(new Mention(code.member(), each)).forEach(pending::add);
                });
            }
        }
        return all;
    }

    /** Whether the collection or array in a field is changed through that field. */
    public boolean changesContents(KnownField field) {
        return module.shared(
                Boolean.class,
                "changed " + field.qualifiedName(),
                () -> accesses(field).anyMatch(use -> {
                    BodySyntax syntax = types(use).syntax();
                    return syntax.parent(use.at())
                            .filter(parent -> parent instanceof Expression.Call call
                                    ? syntax.consumer(use.at()).isEmpty() && Containers.mutates(call.name())
                                    : syntax.change(parent).isPresent())
                            .isPresent();
                }));
    }

    /**
     * Returns the member that receives a use: the field to which it is assigned, or else the member that contains it.
     */
    public Member user(Mention use) {
        return types(use)
                .syntax()
                .store(use.at())
                .flatMap(store -> types(use).ownField(store.target()))
                .filter(field -> field.in().isSame(use.member().in()))
                .map(Member::of)
                .orElse(use.member());
    }

    /** Whether an expression may use its namesake in one of some classes, or in a class above or below them. */
    public boolean mayUse(Member member, Expression use, Set<String> declaring) {
        if (use instanceof Expression.New) {
            return false;
        }
        List<String> receivers = use.facts().owner().map(List::of).orElse(List.of());
        if (receivers.isEmpty()) {
            BodyTypes body = BodyTypes.in(module, member);
            Expression access =
                    use instanceof Expression.Reference ? body.syntax().asCall(use) : use;
            if (body.syntax().variable(use).isPresent()) {
                return false;
            } else if (Trees.isThis(body.receiver(access)) && isInLocalClass(body.syntax(), access)) {
                // It may be in a local or anonymous class, which inherits members too.
                return true;
            }
            receivers = body.owners(access);
        }
        return receivers.isEmpty()
                || receivers.stream()
                        .anyMatch(receiver -> declaring.stream().anyMatch(owner -> mayBe(receiver, owner)));
    }

    private static boolean isInLocalClass(BodySyntax syntax, Expression code) {
        return syntax.enclosingClosure(code)
                .filter(closure -> !Trees.isFunction(closure) || isInLocalClass(syntax, closure))
                .isPresent();
    }

    private boolean mayBe(String receiver, String owner) {
        return receiver.equals(Names.OBJECT)
                // Without a class path, an inherited member type has an unqualified name.
                || Names.simple(owner).equals(receiver)
                || module.areRelated(receiver, owner)
                || module.implementations().named(owner).stream()
                        .anyMatch(heir -> module.isSubtype(heir.type().qualifiedName(), receiver));
    }

    private Optional<Expression> change(Mention use) {
        return types(use).syntax().change(use.at());
    }

    /** Searches the declaring file first, so that a search for any use seldom needs the others. */
    private Stream<Mention> find(String name, Known in, boolean isPrivate) {
        return ownFileFirst(name, in, Stream.of(name).filter(any -> !isPrivate).flatMap(module.mentions()::find));
    }

    private Stream<Mention> ownFileFirst(String name, Known in, Stream<Mention> anywhere) {
        return Stream.concat(
                module.mentions().find(name, in.file()),
                anywhere.filter(
                        use -> !use.member().in().file().path().equals(in.file().path())));
    }

    private BodyTypes types(Mention use) {
        return BodyTypes.in(module, use.member());
    }
}
