package dev.fencing.finding;

/** The values of {@link CodeSummary#operation}. Baselines store their hashes. */
public final class EntityOperations {

    /** A change of an attribute, which dirty checking writes. */
    public static final String CHANGE = "change";

    /** A save of an object that the job has loaded or been given. */
    public static final String SAVE = "save";

    /** A save of an object that may be new or cached, which inserts or overwrites a whole row. */
    public static final String SAVE_NEW = "save new";

    public static final String PERSIST = "persist";
    public static final String DELETE = "delete";

    private EntityOperations() {}
}
