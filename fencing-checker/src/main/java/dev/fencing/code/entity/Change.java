package dev.fencing.code.entity;

import dev.fencing.code.models.mapping.Attribute;
import java.util.Optional;

/**
 * A change to an object, traced back from the expression that makes it towards the origin of the object.
 *
 * @param entity the type of the entity that is changed; empty while only a collection or embeddable is known
 * @param attribute the attribute that is changed, if known
 * @param depth where the changed object is, relative to the expression that is being traced
 * @param onlyOrder whether only the order of a list changes
 */
public record Change(String entity, Optional<Attribute> attribute, Depth depth, boolean onlyOrder) {

    static final Change ANY = new Change("", Optional.empty(), Depth.SELF, false);

    /** Each depth includes those before it. */
    public enum Depth {
        SELF,
        ELEMENT,
        REACHABLE
    }

    /** Where an entity comes from. A new, unsaved entity has no origin, because changing it writes nothing. */
    public enum Source {
        /** Loaded, or of unknown origin. */
        MANAGED,
        /** Managed since this code saved it. */
        SAVED,
        /** Returned by a locked load. */
        LOCKED,
        /** Loaded with a lock on its row, but without a test of its epoch. */
        ROW_LOCKED,
        PARAMETER
    }

    /** The end of a trace. {@code parameter} is a position, or {@link TypedBody#RECEIVER}. */
    public record Origin(Change change, Source source, int parameter) {}

    Change at(Depth other) {
        return new Change(entity, attribute, other, onlyOrder);
    }

    Change inElement() {
        return depth == Depth.SELF ? at(Depth.ELEMENT) : this;
    }

    Change of(String type) {
        return new Change(type, attribute, depth, onlyOrder);
    }

    /**
     * Returns the same change as one of the object that has the attribute. An embedded collection stays the attribute.
     */
    Change in(Attribute holder) {
        return new Change(
                entity, attribute.filter(Attribute::isCollection).or(() -> Optional.of(holder)), Depth.SELF, false);
    }

    Origin from(Source source) {
        return new Origin(this, source, 0);
    }
}
