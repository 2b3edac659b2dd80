package dev.fencing.java.syntax.tree;

import java.util.List;
import java.util.Optional;

/**
 * A field or enum constant. An enum constant's initializer is an {@link Expression.New}.
 *
 * @param type as written, without type arguments
 * @param arguments its type arguments, as written
 */
public record Field(
        Span span,
        String type,
        List<String> arguments,
        String name,
        Visibility visibility,
        boolean isFinal,
        Optional<Expression> initializer,
        List<Annotation> annotations) {

    /** The access level. */
    public enum Visibility {
        PRIVATE,
        PACKAGE,
        PUBLIC
    }

    public boolean isPrivate() {
        return visibility == Visibility.PRIVATE;
    }

    public boolean isPublic() {
        return visibility == Visibility.PUBLIC;
    }
}
