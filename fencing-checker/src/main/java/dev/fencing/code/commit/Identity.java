package dev.fencing.code.commit;

import dev.fencing.code.resolve.ProgramIndex.KnownField;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Names a value, so that the proof can recognise it in another variable or method. {@code job.id()} is the value that
 * {@code job} was given, followed by one step.
 *
 * @param origin the {@linkplain Interpreter#place place} at which the code last obtained the first value
 * @param collection the collection of which that value is an element
 */
record Identity(int origin, Optional<Identity> collection, List<Step> path) {

    /** The origin of literals, and of the settings of a bean, which are the same for all jobs. */
    private static final int FIXED = 0;

    /** The owner of all static fields, and of the fields of beans. */
    static final Identity SETTINGS = at(FIXED);

    /** A field of the class {@code owner}, or else a method that converts a value or reads a part of it. */
    record Step(String owner, String name, boolean isField) {
        static Step of(KnownField field) {
            return new Step(field.in().type().qualifiedName(), field.field().name(), true);
        }
    }

    static Identity at(int place) {
        return new Identity(place, Optional.empty(), List.of());
    }

    static Identity fixed(String name) {
        return at(FIXED).then(new Step("", name, true));
    }

    boolean isFixed() {
        return origin == FIXED;
    }

    Identity then(Step step) {
        return new Identity(
                origin,
                collection,
                Stream.concat(path.stream(), Stream.of(step)).toList());
    }

    Identity elementAt(int place) {
        return new Identity(place, Optional.of(this), List.of());
    }

    /** Whether this is another value, or a part of it. */
    boolean isWithin(Identity whole) {
        return origin == whole.origin
                && path.size() >= whole.path.size()
                && path.subList(0, whole.path.size()).equals(whole.path);
    }

    /** Whether it stops being valid when a place gives a new value. */
    boolean dependsOn(int place) {
        return origin == place
                || collection.filter(each -> each.dependsOn(place)).isPresent();
    }
}
