package dev.fencing.code.library;

import java.util.List;

/** The settings of Spring's templates and of {@code @Transactional}. Enum constants are given by their simple names. */
public final class TransactionSettings {

    private TransactionSettings() {}

    /** Whether objects of a type run callbacks in transactions. */
    public static boolean isTemplate(String type) {
        return Transactions.bindsToThread(type, "execute");
    }

    /** Whether a call of a template's setter makes the template read-only, or stops it from joining a transaction. */
    public static boolean separates(String method, String argument) {
        return method.equals("setReadOnly")
                ? !argument.equals("false")
                : method.startsWith("setPropagationBehavior") && !joins(argument);
    }

    /**
     * Whether an element of {@code @Transactional} makes the transaction read-only, stops it from joining another, or
     * names a transaction manager.
     */
    public static boolean separates(String element, List<String> values) {
        return switch (element) {
            case "readOnly" -> !values.contains("false");
            // The value is the propagation in Jakarta's annotation, and the manager in Spring's.
            case "propagation", "value", "transactionManager" ->
                !values.stream().allMatch(TransactionSettings::joins);
            default -> false;
        };
    }

    /** A nested transaction is only a savepoint of the one around it. */
    private static boolean joins(String propagation) {
        return propagation.endsWith("REQUIRED") || propagation.endsWith("NESTED");
    }
}
