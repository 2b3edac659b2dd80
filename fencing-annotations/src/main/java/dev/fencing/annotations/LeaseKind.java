package dev.fencing.annotations;

/** What the {@linkplain ClaimTable#leaseColumn() lease column} of a claim table holds. */
public enum LeaseKind {

    /**
     * The checks infer it from the statements that they see together: those of one file under javac, and those of the
     * module in the Maven plugin. Without a sign of a heartbeat they assume an expiry.
     */
    INFERRED,

    /** The time at which the lease ends. The row is free once that time has passed. */
    EXPIRY,

    /**
     * The time of the claim or of the holder's last heartbeat. The row is free once a timeout has passed since then.
     */
    HEARTBEAT
}
