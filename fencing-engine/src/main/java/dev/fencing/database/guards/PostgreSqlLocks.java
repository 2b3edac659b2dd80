package dev.fencing.database.guards;

import java.util.List;

/**
 * Takes the locks of a PostgreSQL script at its start, in attempts between which the application's traffic flows.
 *
 * <p>The first attempts give up before the default {@code deadlock_timeout} of one second, so that a deadlock with the
 * application ends the attempt and not the application's transaction. The last ones wait longer, because only then does
 * autovacuum give way.
 */
final class PostgreSqlLocks {

    private static final String COMMENT =
            "\n-- Bounds the wait for locks, so that traffic does not queue behind a long transaction.\n";

    private static final String BEFORE = """
            BEGIN
                PERFORM set_config('fencing.lock_timeout', current_setting('lock_timeout'), false);
            {attempts}    PERFORM set_config('lock_timeout', '{seconds}s', false);
            END
            """;

    private static final String ATTEMPTS = """
            FOR attempt IN 1..10 LOOP
                PERFORM set_config('lock_timeout', CASE WHEN attempt <= 8 THEN attempt || '00ms' ELSE '{seconds}s' END, false);
                BEGIN
                    LOCK TABLE {tables} IN {mode} MODE;
                    EXIT;
                EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
                    IF attempt = 10 THEN
                        RAISE lock_not_available USING MESSAGE =
                            'A long transaction uses a table that Fencing guards. Run the migration again when it has ended.';
                    END IF;
                    PERFORM pg_sleep(1);
                END;
            END LOOP;
            """.indent(4);

    /** A tool may run each statement on another connection, which then has nothing to restore. */
    private static final String AFTER = """
            BEGIN
                PERFORM set_config('lock_timeout', saved, false) FROM current_setting('fencing.lock_timeout', true) AS saved
                 WHERE saved <> '';
            END
            """;

    private PostgreSqlLocks() {}

    /** @param exclusive whether readers must be locked out too; taking that lock only later could deadlock */
    static LockWait on(List<String> tables, boolean exclusive) {
        String before = BEFORE.replace("{attempts}", tables.isEmpty() ? "" : ATTEMPTS)
                .replace("{seconds}", String.valueOf(LockWait.SECONDS))
                .replace("{mode}", exclusive ? "ACCESS EXCLUSIVE" : "SHARE ROW EXCLUSIVE")
                .replace("{tables}", String.join(", ", tables));
        return new LockWait(
                COMMENT + "DO " + PostgreSqlGuards.codeLiteral(before) + ";\n",
                "\nDO " + PostgreSqlGuards.codeLiteral(AFTER) + ";\n");
    }
}
