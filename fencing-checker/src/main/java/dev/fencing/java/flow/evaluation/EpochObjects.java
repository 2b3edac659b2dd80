package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.Entries;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Describes the objects that carry an epoch: those with a field that {@link EpochFields} finds, those of a row type,
 * and those that hold either. Making one is no finding. Its epoch is judged where it is presented.
 */
public record EpochObjects(ProgramIndex module) {

    /** What each evaluated call asks about the types of its operands. */
    private record ByType(
            Function<String, Boolean> carries,
            Function<String, List<String>> markedFields,
            Function<String, List<String>> nestedTypes) {}

    private ByType byType() {
        return module.shared(ByType.class, index -> {
            EpochFields epochs = EpochFields.of(index);
            EpochObjects objects = new EpochObjects(index);
            return new ByType(
                    epochs.remembering(objects::solveCarries),
                    epochs.remembering(type -> objects.fieldNames(type, epochs::holdsEpoch)),
                    epochs.remembering(type ->
                            objects.fields(type).flatMap(objects::carriedIn).toList()));
        });
    }

    /** Whether an object of a type, or of one of its type arguments, has an epoch in it. */
    public boolean carries(StaticType type) {
        return carries(type.name()) || type.arguments().stream().anyMatch(this::carries);
    }

    /** The same for a parameter of a method. */
    public boolean carries(Callee callee, int index) {
        return module.methods()
                .signature(callee)
                .filter(member -> index < member.method().parameters().size())
                .filter(member -> types(member.method().parameters().get(index), member.in())
                        .anyMatch(this::carries))
                .isPresent();
    }

    boolean carries(String type) {
        return byType().carries().apply(type);
    }

    private boolean solveCarries(String type) {
        if (Containers.isValue(type) || type.startsWith("java.") || type.startsWith("dev.fencing.runtime.")) {
            return false;
        }
        return !EpochFields.of(module)
                .solve(
                        "carries " + type,
                        () -> !epochFields(type).isEmpty()
                                        || !nested(type).isEmpty()
                                        || EpochFields.of(module).leadsToClaim(type)
                                ? Set.of(type)
                                : Set.of())
                .isEmpty();
    }

    /** Whether a parameter is of a row type, or a container of one. */
    boolean isRow(Parameter parameter, Known in) {
        return EpochTypes.of(module).areInUse() && types(parameter, in).anyMatch(this::isUnmarkedRow);
    }

    /** Whether only the origin of an object can show that its epoch is the claim's. */
    boolean isUnmarkedRow(String type) {
        return EpochTypes.of(module).isRow(type) && !EpochFields.of(module).hasClaimField(type);
    }

    /** Returns the names of the fields that hold the epoch itself. */
    public List<String> epochFields(String type) {
        // The row types are not remembered, because a finder can add one.
        return isUnmarkedRow(type)
                ? fieldNames(type, each -> EpochTypes.of(module).isEpochColumn(each.field()))
                : byType().markedFields().apply(type);
    }

    /** Whether a field is among the {@link #epochFields} of the type that declares it. */
    public boolean isEpoch(KnownField field) {
        return epochFields(field.in().type().qualifiedName())
                .contains(field.field().name());
    }

    private List<String> fieldNames(String type, Predicate<KnownField> wanted) {
        return fields(type).filter(wanted).map(each -> each.field().name()).toList();
    }

    /** Returns the types of those fields. */
    public Stream<String> epochTypes(String type) {
        return epochFields(type).stream()
                .flatMap(name -> module.fieldSignature(type, name).stream())
                .map(module::typeOf);
    }

    /** Returns the origin of a value if it is a foreign object, or a list with one. */
    public Optional<Provenance> foreign(Value value) {
        if (!(value instanceof Value.Row row)) {
            return ofObject(value);
        }
        // A loop can put a list into itself.
        Worklist<Value> pending = Worklist.of(row.elements());
        for (Value element : pending) {
            Budget.spend(1);
            Value next = element.current();
            if (next instanceof Value.Row inner) {
                inner.elements().forEach(pending::add);
            } else if (ofObject(next).isPresent()) {
                return ofObject(next);
            }
        }
        return Optional.empty();
    }

    private Optional<Provenance> ofObject(Value value) {
        if (value instanceof Value.Bean bean && EpochTypes.of(module).areInUse()) {
            return bean.cells().stream()
                    .flatMap(cell -> foreign(bean.entries(), cell.type()).stream())
                    .findFirst();
        }
        return Optional.of(value.origin("")).filter(Provenance::isForeign);
    }

    private Optional<Provenance> foreign(Entries entries, String type) {
        if (!carries(type)) {
            return Optional.empty();
        }
        List<String> own = epochFields(type);
        // An object that holds several others is foreign only if all of them are.
        List<Optional<Provenance>> parts = (own.isEmpty() ? nested(type) : own)
                .stream()
                        .map(name -> entries.get(name)
                                .map(SqlUse.Bound::source)
                                .flatMap(source -> own.isEmpty()
                                        ? Optional.of(source).filter(Provenance::isForeign)
                                        : asForeign(source, type)))
                        .toList();
        return parts.isEmpty() || parts.contains(Optional.<Provenance>empty()) ? Optional.empty() : parts.get(0);
    }

    /** Returns the origin of an object that is given this epoch, if that is not the claim's. A null matches no row. */
    static Optional<Provenance> asForeign(Provenance epoch, String type) {
        if (!(epoch instanceof Provenance.Other other) || new Value.Plain(epoch).isNull()) {
            return Optional.empty();
        }
        return Optional.of(epoch.isForeign() ? epoch : Provenance.foreign(Names.simple(type), other.what()));
    }

    List<String> nested(String type) {
        return fieldNames(type, each -> carriedIn(each).findAny().isPresent());
    }

    /** Returns the types with an epoch that the fields of a class hold. */
    Stream<String> nestedTypes(String type) {
        return byType().nestedTypes().apply(type).stream();
    }

    private Stream<String> carriedIn(KnownField known) {
        return Stream.concat(Stream.of(known.field().type()), known.field().arguments().stream())
                .map(written -> module.qualified(written, known.in()))
                .filter(this::carries);
    }

    /** Returns the declared and inherited fields of a class that may hold an epoch. */
    public Stream<KnownField> fields(String type) {
        return module.withSupertypes(type).stream()
                .filter(each -> module.type(each).isPresent()
                        || (!each.startsWith("java.") && module.classPath().mayHoldEpoch(each)))
                .flatMap(each -> module.signature(each).stream())
                .flatMap(Known::fields);
    }

    private Stream<String> types(Parameter parameter, Known in) {
        return Stream.concat(Stream.of(parameter.type().replace("[]", "")), parameter.arguments().stream())
                .map(written -> module.qualified(written, in));
    }
}
