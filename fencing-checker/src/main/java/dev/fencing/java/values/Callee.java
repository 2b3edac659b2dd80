package dev.fencing.java.values;

import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.libraries.LibraryTypes;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The signature and annotations of a called method.
 *
 * @param owner the qualified name of the declaring class
 * @param fencedTables the tables of its {@code @FencedWrite}, if present; an empty list means all
 * @param claims whether it is a {@code @ClaimStatement} method
 * @param result the return type, without type arguments
 * @param epochs the zero-based indexes of its epoch parameters
 * @param takesToken whether it takes the runtime's token
 * @param texts the zero-based indexes of the parameters that it executes as SQL
 * @param signals whether it declares {@code FencedOutException}
 */
public record Callee(
        String owner,
        String name,
        int parameters,
        Optional<List<String>> fencedTables,
        boolean claims,
        String result,
        Set<Integer> epochs,
        boolean takesToken,
        Set<Integer> texts,
        boolean signals,
        List<String> parameterTypes) {

    /** The types that can hold an update count or a success flag. */
    public static final Set<String> COUNTS = Set.of(
            "int",
            "long",
            "boolean",
            "int[]",
            "long[]",
            "java.lang.Integer",
            "java.lang.Long",
            "java.lang.Boolean",
            "Integer",
            "Long",
            "Boolean");

    public Callee {
        fencedTables = fencedTables.map(List::copyOf);
        epochs = Set.copyOf(epochs);
        texts = Set.copyOf(texts);
    }

    /** A method whose parameter types are unknown. */
    public Callee(
            String owner,
            String name,
            int parameters,
            Optional<List<String>> fencedTables,
            boolean claims,
            String result,
            Set<Integer> epochs,
            boolean takesToken,
            Set<Integer> texts,
            boolean signals) {
        this(owner, name, parameters, fencedTables, claims, result, epochs, takesToken, texts, signals, List.of());
    }

    public boolean isFencedWrite() {
        return fencedTables.isPresent();
    }

    public boolean isVoid() {
        return result.equals("void");
    }

    /** Returns whether it is a claim whose return type can hold the epoch. */
    public boolean givesEpoch() {
        return claims && LibraryTypes.EPOCHS.contains(result);
    }

    /** Returns whether its signature indicates a write result or acknowledgement that callers must check. */
    public boolean answers() {
        return (isFencedWrite() && !isVoid())
                || ((takesToken || !epochs.isEmpty()) && COUNTS.contains(result))
                || FencingRuntime.ANSWERS.contains(result);
    }

    /** Callees are the keys of several caches, and hashing every component is a visible cost. */
    @Override
    public int hashCode() {
        return (31 * owner.hashCode() + name.hashCode()) * 31 + parameters;
    }
}
