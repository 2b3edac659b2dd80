package dev.fencing.runtime.spring;

import dev.fencing.runtime.FencedOutException;
import dev.fencing.runtime.FencedRead;
import dev.fencing.runtime.FencedRows;
import dev.fencing.runtime.FencedTransaction;
import dev.fencing.runtime.JobAccess;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import java.sql.SQLException;
import java.util.Optional;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.metamodel.mapping.SelectableMapping;
import org.jspecify.annotations.Nullable;

/**
 * Loads a Hibernate entity whose table has an epoch column: locks the row, checks that no newer claim has written it,
 * and stores this claim's epoch in it. Older claims cannot overwrite what the transaction then writes through the
 * entity. Thread-safe.
 *
 * <p>Create it in a bean's constructor, and use it in a job:
 *
 * <pre>{@code
 * FencedRows rows = FencedRows.of("stock").reentrant().ofOneJob().where("id = :id");
 * LockedLoad<Stock> stock = LockedLoad.of(entities, Stock.class, rows);
 * }</pre>
 *
 * <pre>{@code
 * jobs.runIfFree("count", tx -> stock.find(tx, 1L).orElseThrow().quantity++);
 * }</pre>
 *
 * <p>The job may change, save or delete that entity, and persist new ones, in its own method, a private method or a
 * {@code @FencedWrite} method. The entity needs a single-column id, and must be in the lease table's database. A new
 * row gets the column's default. Without a {@code LockedLoad}, a fenced job may still persist a new entity that it
 * gives its epoch. Associated entities are not locked, and cascades from other entities are reported.
 *
 * @param <T> the entity
 */
public final class LockedLoad<T> {

    private final EntityManager entityManager;
    private final Class<T> type;
    private final FencedRead stamp;

    private LockedLoad(EntityManager entityManager, Class<T> type, FencedRead stamp) {
        this.entityManager = entityManager;
        this.type = type;
        this.stamp = stamp;
    }

    /**
     * Returns the locked load of an entity. Create it in a bean's constructor, so that a wrong mapping fails at
     * startup.
     *
     * @param entityManager the shared entity manager that Spring injects
     * @param rows the entity's table, reentrant, with a condition that compares its primary key with {@code :id}
     * @throws IllegalArgumentException if the entity's mapping could write back an old epoch
     */
    public static <T> LockedLoad<T> of(EntityManager entityManager, Class<T> type, FencedRows rows) {
        entityManager
                .getEntityManagerFactory()
                .unwrap(SessionFactoryImplementor.class)
                .getMappingMetamodel()
                .getEntityDescriptor(type)
                .forEachAttributeMapping(attribute ->
                        attribute.forEachSelectable((index, column) -> requireSafe(type, column, rows.epochColumn())));
        return new LockedLoad<>(entityManager, type, JobAccess.stampingRead("1", rows));
    }

    /**
     * Returns the managed entity with the row's current values, or empty if there is no row. Call it before changing
     * the entity. Pending changes are flushed, so that the reload discards none.
     *
     * @throws FencedOutException if a newer claim has written the row
     * @throws IllegalStateException unless the transaction is this thread's current Spring transaction
     */
    public Optional<T> find(FencedTransaction transaction, Object id) {
        if (!FencedScope.isCurrent(transaction)) {
            throw new IllegalStateException("This is not the current Spring transaction."
                    + " Load the entity in the callback of FencedJobs or FencedTransactions, on its thread.");
        }
        try {
            if (stamp.bind(transaction.token())
                    .set("id", id)
                    .one(transaction.connection(), row -> true)
                    .isEmpty()) {
                return Optional.empty();
            }
        } catch (SQLException e) {
            throw SpringFailures.translate(e);
        }
        entityManager.flush();
        Optional<T> entity = Optional.ofNullable(entityManager.find(type, id));
        // Reload the entity: the persistence context, a cache or InnoDB's snapshot may hold values from before the row
        // was locked.
        entity.ifPresent(found -> entityManager.refresh(found, LockModeType.PESSIMISTIC_WRITE));
        return entity;
    }

    private static void requireSafe(Class<?> type, SelectableMapping column, String epoch) {
        String monotonic = "GREATEST(" + epoch + ", ?)";
        if (isSameSql(column.getSelectionExpression(), epoch)
                && (column.isInsertable()
                        || (column.isUpdateable() && !isSameSql(column.getCustomWriteExpression(), monotonic)))) {
            throw new IllegalArgumentException(type.getName() + " can write back an old " + epoch
                    + ". Map it with @Column(insertable = false) and @ColumnTransformer(write = \"" + monotonic
                    + "\").");
        }
    }

    private static boolean isSameSql(@Nullable String actual, String expected) {
        String spacesAndQuotes = "[\\s\"`]";
        return actual != null
                && actual.replaceAll(spacesAndQuotes, "").equalsIgnoreCase(expected.replaceAll(spacesAndQuotes, ""));
    }
}
