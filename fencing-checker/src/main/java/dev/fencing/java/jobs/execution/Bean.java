package dev.fencing.java.jobs.execution;

import dev.fencing.java.jobs.execution.Qualifiers.Qualifier;
import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Annotation;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A bean that the sources declare, with all that Spring considers when it selects one.
 *
 * @param in the class of the bean method, or the component itself
 * @param method its bean method; empty for a component
 * @param annotations those of the method or the component, with their meta-annotations
 * @param conditions the annotations, as they are written, that let it exist only in some deployments
 * @param priority the value of {@code @Priority}, which Spring reads only on the bean's class
 */
public record Bean(
        Known in,
        Optional<Member> method,
        String type,
        List<String> names,
        List<Qualifier> qualifiers,
        List<Annotation> annotations,
        List<String> conditions,
        Optional<Integer> priority) {

    public boolean isPrimary() {
        return Names.hasAnnotation(annotations, DataSources::isPrimary);
    }

    /** Whether Spring considers it where no qualifier asks for it. If not, Boot creates its own bean beside it. */
    public boolean isDefaultCandidate() {
        return isAutowireCandidate() && !isSwitchedOff("defaultCandidate");
    }

    public boolean isAutowireCandidate() {
        return !isSwitchedOff("autowireCandidate");
    }

    boolean isFallback() {
        return Names.hasAnnotation(annotations, "Fallback"::equals);
    }

    public boolean isConditional() {
        return !conditions.isEmpty();
    }

    private boolean isSwitchedOff(String element) {
        return annotations.stream()
                .flatMap(each -> Attribute.constants(each, element).stream())
                .anyMatch(value -> !value.equals("true"));
    }

    /** A bean is declared once. To compare its parts would compare whole syntax trees. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Bean that && in.isSame(that.in) && method.equals(that.method);
    }

    @Override
    public int hashCode() {
        return names.hashCode();
    }
}
