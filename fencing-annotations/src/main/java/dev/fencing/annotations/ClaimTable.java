package dev.fencing.annotations;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a job or lock table that serialises claims. Each claim of a row gets that row's next epoch.
 *
 * <p>A claim must increment the epoch and test the status or the lease. Every other update or delete of a claimed row
 * (renew, complete, fail, release) must compare the claim's epoch:
 *
 * <pre>{@code
 * UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1, lease_expires_at = now() + interval '30 s'
 *  WHERE id = ? AND (status = 'due' OR lease_expires_at < now())
 *
 * UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ?
 * }</pre>
 *
 * <p>Put it on any class, record, interface or package. It applies to the whole module and to every dependent module.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.PACKAGE})
@Repeatable(ClaimTable.Tables.class)
public @interface ClaimTable {

    /**
     * The name of the table, with or without its schema, as in {@link FencedTable#value()}.
     *
     * <p>Left empty on an entity class, the name is that of JPA's {@code @Table}, else that of {@code @Entity}, else
     * the class name in snake case.
     */
    String value() default "";

    /** The epoch column, {@code BIGINT NOT NULL DEFAULT 0}. Every claim increases it, and it never decreases. */
    String epochColumn() default "lease_epoch";

    /**
     * The column in which each claim stores a new random UUID, for a table that has such a ticket instead of an epoch.
     * The holder compares it with {@code =}. Leave out {@link #epochColumn()} if you set this.
     */
    String ticketColumn() default "";

    /**
     * The columns that identify a job. If they are declared, the holder must select its row by all of them, because two
     * rows can have the same epoch.
     */
    String[] keyColumns() default {};

    /** The column that names the holder. Names such as {@code worker} and {@code locked_by} need no declaration. */
    String holderColumn() default "";

    /** The column that says whether a row is held, or {@code "-"} if a row is held while its lease runs. */
    String statusColumn() default "status";

    /**
     * The values of {@link #statusColumn()} that mean that somebody holds the row, such as {@code "true"} or
     * {@code "1"}.
     */
    String[] claimedStatuses() default {"claimed"};

    /** The column with the lease's expiry or last heartbeat, or {@code "-"} if claims never expire. */
    String leaseColumn() default "lease_expires_at";

    /** Whether {@link #leaseColumn()} holds an expiry or a heartbeat. */
    LeaseKind leaseKind() default LeaseKind.INFERRED;

    /** The container for repeated {@link ClaimTable} annotations. */
    @Documented
    @Retention(RetentionPolicy.RUNTIME)
    @Target({ElementType.TYPE, ElementType.PACKAGE})
    @interface Tables {

        /** The declarations, in source order. */
        ClaimTable[] value();
    }
}
