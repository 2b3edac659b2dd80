package dev.fencing.annotations;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares that a table must reject writes from workers that have lost their claim.
 *
 * <p>With the default {@link #fence()}, every write must have the epoch predicate and store the epoch:
 *
 * <pre>{@code
 * @FencedTable("inventory")
 * class InventoryRepository {
 *
 *     @FencedWrite("inventory")
 *     int setStock(long item, int stock, @FencingEpoch long epoch) {
 *         return jdbc.update(
 *             "UPDATE inventory SET stock = ?, writer_epoch = ? WHERE item_id = ? AND writer_epoch < ?",
 *             stock, epoch, item, epoch);
 *     }
 * }
 * }</pre>
 *
 * <p>Declare each table once, on any class, record, interface or package. The declaration applies to the whole module
 * and to every dependent module. Use {@link #repository()} and {@link FencedWrite} to say which code may write the
 * table.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.PACKAGE})
@Repeatable(FencedTable.Tables.class)
public @interface FencedTable {

    /**
     * The table name, optionally with a schema. {@code inventory} matches every schema; {@code app.inventory} matches
     * {@code app} and unqualified names. The checks ignore case and quotes; guards keep the case of a quoted name.
     *
     * <p>If empty on an entity class, it defaults to the name in JPA's {@code @Table}, then that in {@code @Entity},
     * then the class name, after Hibernate's naming strategy.
     *
     * <p>Fencing reads the naming strategy from Boot's or Hibernate's configuration, or else takes the name from your
     * migrations. Failing that, and always in javac, it protects the names that each standard strategy would give. It
     * also reads MyBatis-Plus's {@code table-prefix} and {@code keepGlobalPrefix}. A subclass inherits
     * {@code @TableName} and Spring Data's {@code @Table}.
     *
     * <p>With a strategy of your own, or a prefix that is set in code, give the real name in the annotation, as in
     * {@code @FencedTable("t_wallet")}. An entity can also declare other tables, such as those of its children. A name
     * counts as the entity's own if it is the default name with a prefix or in the plural, or if it is the only one and
     * your migrations create it. It never does if your migrations create the mapped name, or if another mapping has
     * that table. If Fencing cannot tell, it prints a warning.
     *
     * <p>On a mapped superclass or an abstract table-per-class root, an annotation without a name declares the table of
     * each entity below it.
     *
     * <p>If several schemas have such a table, the entity's schema selects one. It comes from {@code @FencedTable},
     * {@code @Table(schema)} or {@code default_schema}.
     *
     * <p>If the name is empty on a class that is not an entity, the class declares the name in its mapping annotation,
     * or else its own name in snake case.
     */
    String value() default "";

    /**
     * How stale writes are rejected. With {@link Fence#TRANSACTION}, {@link #epochColumn()}, {@link #sequenceColumn()}
     * and {@link #comparison()} are not used.
     */
    Fence fence() default Fence.EPOCH;

    /** The column that stores the last writer's epoch, {@code BIGINT NOT NULL DEFAULT 0}. */
    String epochColumn() default "writer_epoch";

    /**
     * An optional column that orders one execution's writes to a row. The predicate is then {@code (writer_epoch,
     * writer_seq) < (:epoch, :seq)}.
     */
    String sequenceColumn() default "";

    /** Whether one execution writes a row once or may write it several times. */
    EpochComparison comparison() default EpochComparison.STRICT;

    /**
     * Declares that each row is written by only one job name, or one job of a queue, for as long as the row exists.
     * Several jobs can then write the table without a shared counter. Fencing does not verify this.
     */
    boolean oneJobPerRow() default false;

    /**
     * Lets requests write the table without a {@link NonJobWriter}. It needs {@link Fence#TRANSACTION}, and the table
     * then has no guards.
     *
     * <p>The checks accept a write on a path that begins in a request's handler, holds no claim and stays in that
     * request. Every other path through the same methods is checked as usual.
     *
     * <p>A job that is started over HTTP, as by a cron service, looks like a request. It still needs {@link FencedJob}.
     */
    boolean requestsMayWrite() default false;

    /** The only class whose {@link FencedWrite} methods may write the table. By default, any class may. */
    Class<?> repository() default void.class;

    /** The container for repeated {@link FencedTable} annotations. */
    @Documented
    @Retention(RetentionPolicy.CLASS)
    @Target({ElementType.TYPE, ElementType.PACKAGE})
    @interface Tables {

        /** The declarations, in source order. */
        FencedTable[] value();
    }
}
