package dev.fencing.run.database;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.jdbc.PostgreSql;
import java.sql.SQLException;
import java.util.Optional;

/** Finds the privileges that the operator lacks for a reset. It changes nothing. */
record ResetPrivileges(LiveDatabase database) {

    /** A reset blocks the sequence with ALTER SEQUENCE, which PostgreSQL allows only to its owner. */
    private static final String OWNS = """
            SELECT 1 FROM pg_class
             WHERE oid = CAST(? AS regclass) AND pg_has_role(relowner, 'USAGE') AND has_sequence_privilege(oid, 'UPDATE')""";

    /** Returns a sentence if the user may not move this shared counter. */
    Optional<String> toMove(String counter) throws SQLException {
        if (!(OwnWork.inOwnStatement(database, Dialect::of) instanceof PostgreSql)) {
            return toUpdate(counter, "epoch");
        }
        return OwnWork.inOwnStatement(database, connection -> Jdbc.exists(connection, OWNS, counter))
                ? Optional.empty()
                : Optional.of("Only the owner of the sequence " + counter
                        + " has the privilege to move it. Connect as the user that runs the migrations.");
    }

    Optional<String> toUpdate(String table, String column) {
        return toRun("UPDATE", table, "UPDATE %1$s SET %2$s = %2$s WHERE 1 = 0".formatted(table, column));
    }

    Optional<String> toInsert(String table) {
        return toRun("INSERT", table, "INSERT INTO %1$s SELECT * FROM %1$s WHERE 1 = 0".formatted(table));
    }

    private Optional<String> toRun(String privilege, String table, String probe) {
        try {
            // The probe is rolled back, because a trigger on the statement may write.
            OwnWork.inOwnTransaction(database, connection -> Jdbc.updateWithin(connection, 60, probe), rows -> false);
            return Optional.empty();
        } catch (SQLException e) {
            // A replica refuses every write, but a preview may run there before it is promoted.
            return Optional.of("This user lacks the privilege " + privilege + " on " + table + ". Grant it.")
                    .filter(any -> Failures.isDenied(e));
        }
    }
}
