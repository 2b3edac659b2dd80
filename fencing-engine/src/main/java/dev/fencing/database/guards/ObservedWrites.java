package dev.fencing.database.guards;

/**
 * The table in which observing guards record the writes that they would have refused. Each schema with such guards has
 * one.
 *
 * <p>A guard records in the writer's own transaction, so two writers that updated one row would wait for each other.
 * The rows are therefore divided into <i>lanes</i>. A writer takes a free lane without waiting, and touches no row
 * outside it. Readers add up the lanes.
 *
 * <p>The key holds a hash of the user and the client instead of their names, which bounds the number of rows. A row
 * names the latest writer with its hash, and {@code shared} tells whether there has been another.
 */
public final class ObservedWrites {

    public static final String TABLE = "fencing_observed_write";

    /** The number of different hashes of a user and a client. */
    static final int WRITERS = 1024;

    private static final String DDL = """
            CREATE TABLE IF NOT EXISTS %s (
                lane        INT NOT NULL,
                table_name  VARCHAR(128) NOT NULL,
                operation   VARCHAR(8) NOT NULL,
                writer_hash INT NOT NULL,
                db_user     VARCHAR(200) NOT NULL,
                client      VARCHAR(300) NOT NULL,
                shared      BOOLEAN NOT NULL,
                writes      BIGINT NOT NULL,
                last_utc    %s NOT NULL,
                PRIMARY KEY (lane, table_name, operation, writer_hash)
            )""";

    private ObservedWrites() {}

    /** Returns the statement that creates the table, without a delimiter. */
    static String create(String name, String timestampType) {
        return DDL.formatted(name, timestampType);
    }
}
