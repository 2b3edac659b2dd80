package dev.fencing.java.libraries;

/** The settings of Spring's templates. Enum constants are given by their simple names. */
public final class TransactionSettings {

    private TransactionSettings() {}

    /** Whether objects of a type run callbacks in transactions. */
    public static boolean isTemplate(String type) {
        return TransactionApis.bindsToThread(type, "execute");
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
        return !name.equals(constant) && Propagation.named(name) != Propagation.UNKNOWN ? name : "";
    }

    /** A nested transaction is only a savepoint of the one around it. */
    public static boolean joins(String propagation) {
        return propagation.endsWith("REQUIRED") || propagation.endsWith("NESTED");
    }
}
