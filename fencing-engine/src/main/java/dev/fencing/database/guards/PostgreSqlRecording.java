package dev.fencing.database.guards;

/**
 * The PL/pgSQL with which an observing guard records a write in {@link ObservedWrites}.
 *
 * <ul>
 *   <li>A transaction is recorded once for each table and operation. Recording every row would cost a subtransaction
 *       and a row version each.
 *   <li>A lane is an advisory lock that ends with the transaction, so it works behind a pooler.
 *   <li>The upsert is the only access. A query would take predicate locks, and make serializable transactions fail.
 *   <li>Above {@code READ COMMITTED}, a row that changed after the snapshot cannot be updated. The next lane is tried.
 *   <li>The function runs as its owner, so that writers need no privilege. Temporary tables are therefore moved to the
 *       end of its search path.
 * </ul>
 */
final class PostgreSqlRecording {

    private static final String RECORD = """
            DECLARE
                recorded pg_catalog.text := pg_catalog.current_setting('fencing.observed', true);
                kind pg_catalog.text := pg_catalog.format('(%s %s)', TG_RELID, TG_OP);
                caller pg_catalog.text;
                hash integer;
            BEGIN
                IF recorded IS NULL OR pg_catalog.strpos(recorded, kind) = 0 THEN
                    PERFORM pg_catalog.set_config('search_path', pg_catalog.current_setting('search_path') || ', pg_temp', true);
                    PERFORM set_config('fencing.observed', concat(recorded, kind), true);
                    caller := concat_ws(' at ', NULLIF(current_setting('application_name'), ''), host(inet_client_addr()));
                    hash := hashtext(concat(session_user, ' ', caller)) & {mask};
                    FOR free_lane IN 0..63 LOOP
                        BEGIN
                            IF pg_try_advisory_xact_lock(hashtext(concat('fencing ', '{table}', TG_OP)), hash * 64 + free_lane) THEN
                                INSERT INTO {records} AS seen
                                VALUES (free_lane, '{table}', TG_OP, hash, session_user, caller, false, 1, clock_timestamp() AT TIME ZONE 'UTC')
                                ON CONFLICT (lane, table_name, operation, writer_hash) DO UPDATE
                                SET shared = seen.shared OR seen.db_user <> excluded.db_user OR seen.client <> excluded.client,
                                    db_user = excluded.db_user, client = excluded.client,
                                    writes = seen.writes + 1, last_utc = excluded.last_utc;
                                EXIT;
                            END IF;
                        EXCEPTION
                            WHEN serialization_failure THEN NULL;
                            WHEN OTHERS THEN
                                RAISE WARNING 'Fencing could not record an unfenced write: %', SQLERRM;
                                EXIT;
                        END;
                    END LOOP;
                END IF;
            END;
            """;

    private PostgreSqlRecording() {}

    /** Returns a block that records the current write. It does not depend on the table's schema. */
    static String block(GuardedTable table) {
        return RECORD.replace("{mask}", String.valueOf(ObservedWrites.WRITERS - 1))
                .replace("{records}", ObservedWrites.TABLE)
                .replace("{table}", table.name().name().replace("'", "''"));
    }

    /**
     * Returns the clauses of a function that contains {@link #block}. The timeout covers maintenance of the records.
     */
    static String attributes(GuardedTable table) {
        return "\n    SECURITY DEFINER SET lock_timeout = '100ms' SET search_path "
                + PostgreSqlGuards.schema(table).map(schema -> "= " + schema).orElse("FROM CURRENT");
    }
}
