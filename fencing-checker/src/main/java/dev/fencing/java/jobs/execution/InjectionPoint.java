package dev.fencing.java.jobs.execution;

import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.tree.Annotation;
import java.util.List;

/**
 * A field or parameter that gets a bean, or a call that asks Spring for one.
 *
 * @param name the name by which Spring chooses among equal candidates; empty if there is none
 * @param isOfSpring whether Spring itself is known to fill it. If not, any annotation may have its own post-processor.
 */
public record InjectionPoint(Known in, StaticType type, String name, List<Annotation> annotations, boolean isOfSpring) {

    /** Creates a request without annotations. */
    public InjectionPoint(Known in, StaticType type, String name) {
        this(in, type, name, List.of(), true);
    }

    InjectionPoint ofElement() {
        return new InjectionPoint(in, type.element(), name, annotations, isOfSpring);
    }
}
