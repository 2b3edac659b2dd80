package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Relates the properties that a statement reads from a bean to its fields and getters. */
public record BeanProperties(ProgramIndex module) {

    private static final int DEEP = 8;
    private static final Pattern NUMBER =
            Pattern.compile("(java\\.\\w+\\.)?([lL]ong|int|Integer|Number|Object|Big\\w+)");

    /**
     * Whether a property is the claim's epoch; nothing if the object is known to have none of that name.
     *
     * @param type the qualified name of the object's type, as far as that is known
     * @param path the property, or one of a property: {@code token.epoch}
     */
    public Optional<Provenance> get(String type, String path, String written) {
        List<String> steps = List.of(path.split("\\.", DEEP));
        String at = type;
        for (String step : steps) {
            if (Names.isToken(at)) {
                return Optional.of(step.equals("epoch") ? new Provenance.Claim() : new Provenance.Other(written));
            }
            Optional<Callee> getter = getter(at, step);
            Optional<KnownField> field = module.field(at, step);
            if (getter.filter(EpochFields.of(module)::returnsEpoch).isPresent()
                    || field.filter(EpochFields.of(module)::holdsEpoch).isPresent()
                    || (EpochTypes.of(module).isRow(at)
                            && field.map(KnownField::field)
                                    .filter(EpochTypes.of(module)::isEpochColumn)
                                    .isPresent())) {
                return Optional.of(new Provenance.Claim());
            }
            if (getter.isEmpty() && field.isEmpty()) {
                return isAllKnown(at) ? Optional.empty() : Optional.of(new Provenance.Other(written));
            }
            at = getter.map(Callee::result).orElseGet(() -> module.typeOf(field.orElseThrow()));
        }
        return Optional.of(Names.isToken(at) ? new Provenance.Claim() : new Provenance.Other(written));
    }

    /** Stores a value in a field. Unless it {@code replaces} the present value, the field may hold either. */
    void store(Value.Bean object, String field, SqlUse.Bound value, boolean replaces) {
        Map<String, SqlUse.Bound> properties = new LinkedHashMap<>();
        object.cells()
                .forEach(cell -> exposing(cell.type(), field, value)
                        .forEach((name, bound) -> properties.merge(name, bound, SqlUse.Bound::or)));
        properties.forEach((name, bound) ->
                object.change(entries -> replaces ? entries.put(name, bound) : entries.merge(name, bound)));
    }

    /**
     * Returns the properties through which a value that is stored in a field can be read. A getter may rename or alter
     * it.
     */
    private Map<String, SqlUse.Bound> exposing(String type, String field, SqlUse.Bound value) {
        Map<String, SqlUse.Bound> properties = new LinkedHashMap<>(Map.of(field, value));
        Optional<KnownField> declared = module.field(type, field)
                .filter(found -> NUMBER.matcher(found.field().type()).matches());
        if (declared.isEmpty()) {
            return properties;
        }
        for (Method getter : module.hierarchyOf(type)
                .flatMap(known -> known.type().methods().stream())
                .toList()) {
            if (getter.parameters().isEmpty()
                    && getter.body().isPresent()
                    && NUMBER.matcher(getter.result()).matches()) {
                List<String> results = Trees.find(getter, Statement.Return.class)
                        .flatMap(exit -> exit.value().stream())
                        .map(Trees::nameOf)
                        .toList();
                String name = Names.property(getter.name());
                if (name.equals(field) || results.contains(field)) {
                    properties.merge(
                            name,
                            results.stream().allMatch(field::equals) ? value : value.unproved(),
                            SqlUse.Bound::or);
                }
            }
        }
        return properties;
    }

    private Optional<Callee> getter(String type, String property) {
        if (property.isEmpty()) {
            return Optional.empty();
        }
        String capital = Names.capitalize(property);
        return Stream.of("get" + capital, property, "is" + capital)
                .flatMap(name -> module.methods().method(type, name, 0).stream())
                .findFirst();
    }

    boolean isAllKnown(String type) {
        return module.withSupertypes(type).stream()
                .allMatch(each -> module.type(each).isPresent());
    }
}
