package dev.fencing.java.jobs.entities;

import dev.fencing.java.program.mapping.Attribute;
import java.util.Optional;

/**
 * A change to an object, traced back from the expression that makes it towards the origin of the object.
 *
 * @param entity the type of the entity that is changed; empty while only a collection or embeddable is known
 * @param attribute the attribute that is changed, if known
 * @param depth where the changed object is, relative to the expression that is being traced
 * @param kind what changes in the object
 */
public record ObjectChange(String entity, Optional<Attribute> attribute, Depth depth, Kind kind) {

    static final ObjectChange ANY = new ObjectChange("", Optional.empty(), Depth.SELF, Kind.FIELDS);
    static final ObjectChange CONTENTS = new ObjectChange("", Optional.empty(), Depth.SELF, Kind.CONTENTS);
    static final ObjectChange ORDER = new ObjectChange("", Optional.empty(), Depth.SELF, Kind.ORDER);

    /** A collection, array or date is no entity itself, so a change to one counts only where an attribute holds it. */
    public enum Kind {
        FIELDS,
        CONTENTS,
        /** Only the order of a list changes. */
        ORDER
    }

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
        /** New, or kept in a field. Only {@link EntityOrigins#withCopies} finds this origin. */
        COPY,
        PARAMETER
    }

    /** The end of a trace. {@code parameter} is a position, or {@link TypedBody#RECEIVER}. */
    public record Origin(ObjectChange change, Source source, int parameter) {}

    ObjectChange at(Depth other) {
        return new ObjectChange(entity, attribute, other, kind);
    }

    ObjectChange inElement() {
        return depth == Depth.SELF ? at(Depth.ELEMENT) : this;
    }

    ObjectChange of(String type) {
        return new ObjectChange(type, attribute, depth, kind);
    }

    /**
     * Returns the same change as one of the object that has the attribute. An embedded collection stays the attribute.
     */
    ObjectChange in(Attribute holder) {
        return new ObjectChange(
                entity,
                attribute.filter(Attribute::isCollection).or(() -> Optional.of(holder)),
                Depth.SELF,
                Kind.FIELDS);
    }

    Origin from(Source source) {
        return new Origin(this, source, 0);
    }
}
