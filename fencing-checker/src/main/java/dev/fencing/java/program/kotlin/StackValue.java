package dev.fencing.java.program.kotlin;

import dev.fencing.java.libraries.KotlinHint;
import dev.fencing.java.libraries.KotlinLibrary;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Java expression on the operand stack.
 *
 * @param text it can be the receiver of a call as it is, except for a lambda
 * @param parts the elements of an array, the operands of a comparison, or the value of a string literal
 */
record StackValue(String text, String type, Kind kind, List<StackValue> parts) {

    static final String OBJECT = "java.lang.Object";
    static final String STRING = "java.lang.String";
    static final StackValue NULL = stable("null", OBJECT);

    /** A name that nothing declares, so that the analysis assumes nothing about it. */
    static final StackValue UNKNOWN = stable("unknownValue", OBJECT);

    /** An argument that is left to the default of a library's function. */
    static final StackValue DEFAULT = stable(KotlinLibrary.DEFAULT, OBJECT);

    enum Kind {
        /** It has no effect, and is the same wherever it is evaluated. */
        STABLE,
        /** It must be evaluated once, and in order. */
        COMPUTED,
        LAMBDA,
        /** An object whose constructor is still to be called. */
        UNINITIALIZED,
        /** An array that the following instructions fill. */
        ARRAY,
        COMPARISON,
        /** The scope of the enclosing coroutine. */
        SCOPE,
        /** A coroutine context without a dispatcher. */
        NEUTRAL_CONTEXT,
        /** The same, with another parent, so that the enclosing coroutine does not wait for the new one. */
        DETACHING_CONTEXT,
        /** An executor or coroutine context that carries the current job. */
        CARRYING_CONTEXT
    }

    static StackValue stable(String text, String type) {
        return new StackValue(text, type, Kind.STABLE, List.of());
    }

    static StackValue computed(String text, String type) {
        return new StackValue(text, type, Kind.COMPUTED, List.of());
    }

    static StackValue number(Number number) {
        String type = number instanceof Integer ? "int" : number instanceof Long ? "long" : "double";
        String text = Double.isFinite(number.doubleValue()) ? number + (type.equals("long") ? "L" : "") : "Double.NaN";
        return stable(text.startsWith("-") ? "(" + text + ")" : text, type);
    }

    StackValue as(Kind other) {
        return new StackValue(text, type, other, parts);
    }

    StackValue typed(String other) {
        return new StackValue(text, other, kind, parts);
    }

    /** A lambda, an array or a constant gets no hint, because other code recognises it by its text. */
    StackValue with(KotlinHint hint) {
        boolean takesHint = kind == Kind.COMPUTED || (kind == Kind.STABLE && isVariable());
        return takesHint && !text.matches("[\\w.$]+") ? new StackValue(text + hint.comment(), type, kind, parts) : this;
    }

    boolean isVariable() {
        return TextMarks.VARIABLE.matcher(KotlinHint.strip(text)).matches();
    }

    StackValue castTo(String other, KotlinClasses classes) {
        return new StackValue("((" + classes.type(other) + ") " + source() + ")", other, kind, List.of());
    }

    /** Whether a variable of this value's type would hide what another value is. The JDK's types run no user's code. */
    boolean differsFrom(StackValue other) {
        return !type.equals(other.type)
                && !other.text.equals("null")
                && Stream.of(type, other.type)
                        .anyMatch(each -> !KotlinClasses.isPrimitive(each)
                                && !each.startsWith("java.")
                                && !each.startsWith("kotlin."));
    }

    boolean isWide() {
        return type.equals("long") || type.equals("double");
    }

    /** Whether the text may be repeated, dropped or moved past other code. */
    boolean isStable() {
        return kind == Kind.STABLE
                || kind == Kind.SCOPE
                || kind == Kind.UNINITIALIZED
                || kind == Kind.ARRAY
                || (TextMarks.VARIABLE.matcher(text).matches() && kind != Kind.COMPUTED);
    }

    boolean isTruthValue() {
        return type.equals("boolean") || text.equals("0") || text.equals("1");
    }

    /** Returns the source for a place of some type. The JVM has only numbers for booleans and characters. */
    String to(String wanted) {
        if (kind == Kind.ARRAY) {
            return "new " + text + " {" + elements() + "}";
        } else if (wanted.equals("boolean") && type.equals("int")) {
            return text.equals("0") ? "false" : text.equals("1") ? "true" : "(" + text + " != 0)";
        } else if (wanted.equals("int") && type.equals("boolean")) {
            return "(" + text + " ? 1 : 0)";
        } else if (wanted.equals("char") && text.matches("\\d{1,5}")) {
            return TextMarks.literal(Character.toString(Integer.parseInt(text)));
        }
        return text;
    }

    String source() {
        return kind == Kind.LAMBDA && !isStable() ? "(" + text + ")" : to(type);
    }

    String elements() {
        return parts.stream().map(each -> each.to(each.type)).collect(Collectors.joining(", "));
    }
}
