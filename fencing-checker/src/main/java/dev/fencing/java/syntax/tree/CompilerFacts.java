package dev.fencing.java.syntax.tree;

import java.util.Optional;

/**
 * The compiler's information about an expression. All components are empty for source that was only parsed.
 *
 * @param type the qualified name of its type, without type arguments
 * @param owner the qualified name of the class that declares the field or method
 * @param constant its value, if it is a string constant
 */
public record CompilerFacts(Optional<String> type, Optional<String> owner, Optional<String> constant) {

    public static final CompilerFacts NONE = new CompilerFacts(Optional.empty(), Optional.empty(), Optional.empty());
}
