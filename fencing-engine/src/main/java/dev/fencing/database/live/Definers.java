package dev.fencing.database.live;

import dev.fencing.database.guards.ModeTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks the accounts as which guards run on MySQL and MariaDB. A trigger belongs to the account that has created it.
 * If that account is dropped or loses a privilege, every write to the table fails, even while the guards observe.
 */
final class Definers {

    /**
     * @param description the account, and what is wrong with it or unknown about it
     * @param isCertain false if the connected user cannot find out
     */
    record Problem(String description, String remedy, boolean isCertain) {}

    private static final String DEFINERS = """
            SELECT DISTINCT definer FROM information_schema.triggers
             WHERE event_object_schema = ? AND event_object_table = ? AND LOCATE('fencing_guard_', trigger_name) = 1
             ORDER BY 1
            """;

    private static final int NO_SUCH_ACCOUNT = 1141;
    private static final Set<Integer> DENIED = Set.of(1044, 1142, 1227);

    private static final String REINSTALL = "install the guards again as an account that will stay.";

    private Definers() {}

    static List<Problem> check(Connection connection, LiveTable table) throws SQLException {
        List<Problem> problems = new ArrayList<>();
        for (String definer : CatalogueQuery.texts(connection, DEFINERS, table.schema(), table.name())) {
            // A server that runs without privilege checks records no account.
            if (!definer.matches("@?")) {
                check(connection, table, definer).ifPresent(problems::add);
            }
        }
        return problems;
    }

    private static Optional<Problem> check(Connection connection, LiveTable table, String definer) throws SQLException {
        MySqlGrants grants;
        try {
            boolean isOwn =
                    CatalogueQuery.texts(connection, "SELECT CURRENT_USER()").contains(definer);
            grants = isOwn ? MySqlGrants.read(connection) : MySqlGrants.of(connection, account(definer));
        } catch (SQLException e) {
            if (e.getErrorCode() == NO_SUCH_ACCOUNT) {
                return Optional.of(new Problem(
                        definer + ", which does not exist, so every write to the table fails",
                        "Create that account again with its privileges, or " + REINSTALL,
                        true));
            }
            if (DENIED.contains(e.getErrorCode())) {
                return Optional.of(new Problem(
                        definer + ", and this user cannot see whether that account still exists",
                        "Grant SELECT ON mysql.* to the user, or connect as that account.",
                        false));
            }
            throw e;
        }
        List<String> missing = Stream.of(
                        missing(grants, "TRIGGER", table.schema(), table.name()),
                        missing(grants, "SELECT", table.schema(), table.name()),
                        missing(grants, "SELECT", table.schema(), ModeTable.TABLE))
                .flatMap(Optional::stream)
                .toList();
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        String lacks = definer + ", which lacks " + String.join(" and ", missing);
        return Optional.of(new Problem(
                lacks + (grants.hasRoles() ? ", unless a default role has that" : ", so writes to the table can fail"),
                "Grant that to the account, or " + REINSTALL,
                !grants.hasRoles()));
    }

    private static Optional<String> missing(MySqlGrants grants, String privilege, String database, String table) {
        return grants.has(privilege, database, table)
                ? Optional.empty()
                : Optional.of(privilege + " on " + database + "." + table);
    }

    /** The catalogue writes {@code user@host} without quotes, and a role of MariaDB with an empty host. */
    private static String account(String definer) {
        int at = definer.lastIndexOf('@');
        String user = LiveColumn.quoted(at < 0 ? definer : definer.substring(0, at), "`");
        return at < 0 || at == definer.length() - 1
                ? user
                : user + "@" + LiveColumn.quoted(definer.substring(at + 1), "`");
    }
}
