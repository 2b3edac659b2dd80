package dev.fencing.code.library;

import java.util.List;

/** The settings of Spring's templates and of {@code @Transactional}. Enum constants are given by their simple names. */
public final class TransactionSettings {

    private TransactionSettings() {}

    /** Whether objects of a type run callbacks in transactions. */
    public static boolean isTemplate(String type) {
        return Transactions.bindsToThread(type, "execute");
    }

    /** Whether a setter of a template decides in which transaction its callback runs. */
    public static boolean configuresTemplate(String method) {
        return method.equals("setReadOnly")
                || method.startsWith("setPropagationBehavior")
                || method.equals("setTransactionManager");
    }

    /** Returns the propagation that a constant or string such as {@code PROPAGATION_NESTED} names; empty if none. */
    public static String propagation(String constant) {
        String name = constant.replaceFirst("^PROPAGATION_", "");
        return !name.equals(constant) && SpringTransactions.PROPAGATIONS.contains(name) ? name : "";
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
    public static boolean joins(String propagation) {
        return propagation.endsWith("REQUIRED") || propagation.endsWith("NESTED");
    }
}
