package dev.fencing.java.libraries;

/**
 * What the Java form of a Kotlin expression leaves out. The decompiler writes it as a comment behind the expression,
 * because stored baselines hash the tree. The user's own comments never reach decompiled code.
 */
public enum KotlinHint {
    /** It throws if the value is null, as {@code !!} does. */
    NOT_NULL,
    /** The value is a {@code Result}, whose exception is thrown if it has one. */
    OR_THROW,
    /** The value is wrapped or converted, so nothing follows from the constant that it was. */
    CONVERTED,
    /** The stream stands for {@code firstOrNull()}, which baselines know as {@code get(0)}. */
    FIRST_OR_NULL;

    public String comment() {
        return "/*" + name() + "*/";
    }

    /** Whether it is among the hints of the expression that ends at an offset of decompiled code. */
    public boolean isAt(String code, int end) {
        for (int at = end; code.startsWith("/*", at); at = code.indexOf("*/", at) + 2) {
            if (code.startsWith(comment(), at)) {
                return true;
            }
        }
        return false;
    }

    /** Removes the hints at the end of an expression. */
    public static String strip(String expression) {
        return expression.endsWith("*/") ? strip(expression.substring(0, expression.lastIndexOf("/*"))) : expression;
    }
}
