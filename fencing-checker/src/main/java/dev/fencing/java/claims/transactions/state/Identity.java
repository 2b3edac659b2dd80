package dev.fencing.java.claims.transactions.state;

import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Names a value, so that the proof can recognise it in another variable or method. {@code job.id()} is the value that
 * {@code job} was given, followed by one step.
 *
 * @param origin the place at which the code last obtained the first value
 * @param collection the collection of which that value is an element
 */
public record Identity(int origin, Optional<Identity> collection, List<Step> path) {

    /** The origin of literals, and of the settings of a bean, which are the same for all jobs. */
    private static final int FIXED = 0;

    /** The owner of all static fields, and of the fields of beans. */
    public static final Identity SETTINGS = at(FIXED);

    /** A field of the class {@code owner}, or else a method that converts a value or reads a part of it. */
    public record Step(String owner, String name, boolean isField) {
        public static Step of(KnownField field) {
            return new Step(field.in().type().qualifiedName(), field.field().name(), true);
        }
    }

    public static Identity at(int place) {
        return new Identity(place, Optional.empty(), List.of());
    }

    public static Identity fixed(String name) {
        return at(FIXED).then(new Step("", name, true));
    }

    public boolean isFixed() {
        return origin == FIXED;
    }

    public Identity then(Step step) {
        return new Identity(
                origin,
                collection,
                Stream.concat(path.stream(), Stream.of(step)).toList());
    }

    public Identity elementAt(int place) {
        return new Identity(place, Optional.of(this), List.of());
    }

    /** Whether this is another value, or a part of it. */
    public boolean isWithin(Identity whole) {
        return origin == whole.origin
                && path.size() >= whole.path.size()
                && path.subList(0, whole.path.size()).equals(whole.path);
    }

    /** Whether it stops being valid when a place gives a new value. */
    public boolean dependsOn(int place) {
        return origin == place || (collection.isPresent() && collection.get().dependsOn(place));
    }

    public boolean dependsOnAny(IntPredicate places) {
        return places.test(origin)
                || (collection.isPresent() && collection.get().dependsOnAny(places));
    }
}
