package dev.fencing.code.types;

/**
 * Resolves types and call targets in one body. It prefers the compiler's types, then declarations, then naming
 * conventions.
 */
public interface TypeResolver {

    ExpressionTypes types();

    ElementTypes elementTypes();

    Callees callees();
}
