package dev.fencing.code.dataflow;

import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.value.Callee;
import dev.fencing.rule.Bindings.Source;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Determines the origin of a property that a statement reads from a bean. */
public record BeanProperties(ProgramIndex module) {

    private static final int DEEP = 8;

    /**
     * Whether a property is the claim's epoch; nothing if the object is known to have none of that name.
     *
     * @param type the qualified name of the object's type, as far as that is known
     * @param path the property, or one of a property: {@code token.epoch}
     */
    public Optional<Source> get(String type, String path, String written) {
        List<String> steps = List.of(path.split("\\.", DEEP));
        String at = type;
        for (String step : steps) {
            if (Names.isToken(at)) {
                return Optional.of(step.equals("epoch") ? new Source.Claim() : new Source.Other(written));
            }
            Optional<Callee> getter = getter(at, step);
            Optional<KnownField> field = module.field(at, step);
            if (getter.filter(EpochFields.of(module)::returnsEpoch).isPresent()
                    || field.filter(EpochFields.of(module)::holdsEpoch).isPresent()) {
                return Optional.of(new Source.Claim());
            }
            if (getter.isEmpty() && field.isEmpty()) {
                return isAllKnown(at) ? Optional.empty() : Optional.of(new Source.Other(written));
            }
            at = getter.map(Callee::result)
                    .orElseGet(() -> module.qualified(
                            field.orElseThrow().field().type(), field.get().in()));
        }
        return Optional.of(Names.isToken(at) ? new Source.Claim() : new Source.Other(written));
    }

    private Optional<Callee> getter(String type, String property) {
        if (property.isEmpty()) {
            return Optional.empty();
        }
        String capital = Character.toUpperCase(property.charAt(0)) + property.substring(1);
        return Stream.of("get" + capital, property, "is" + capital)
                .flatMap(name -> module.methods().method(type, name, 0).stream())
                .findFirst();
    }

    private boolean isAllKnown(String type) {
        return module.withSupertypes(type).stream()
                .allMatch(each -> module.type(each).isPresent());
    }
}
