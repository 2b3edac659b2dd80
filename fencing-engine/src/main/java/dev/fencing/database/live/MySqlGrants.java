package dev.fencing.database.live;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The privileges of the current MySQL or MariaDB session, parsed from {@code SHOW GRANTS}. {@code information_schema}
 * is not used, because it omits privileges that come from active roles.
 */
final class MySqlGrants {

    private static final String NAME = "(\\*|`(?:[^`]|``)*`|\"[^\"]*\"|[\\w$]+)";
    private static final Pattern LINE =
            Pattern.compile("(GRANT|REVOKE) (.+?) ON " + NAME + "\\." + NAME + " (?:TO|FROM) ");

    /**
     * The error code with which {@code SHOW GRANTS} fails on a server started with {@code --skip-grant-tables}. On such
     * a server, every user has all privileges.
     */
    private static final int SKIP_GRANT_TABLES = 1290;

    private record Grant(boolean revoked, List<String> privileges, Pattern database, String table) {}

    private final List<Grant> grants = new ArrayList<>();
    private final boolean hasRoles;

    private MySqlGrants(List<String> lines) {
        hasRoles = lines.stream().anyMatch(line -> line.startsWith("GRANT `"));
        for (String line : lines) {
            Matcher parts = LINE.matcher(line);
            if (parts.lookingAt()) {
                grants.add(new Grant(
                        parts.group(1).equals("REVOKE"),
                        List.of(parts.group(2).split(", ?", -1)),
                        databases(parts.group(3)),
                        unquoted(parts.group(4))));
            }
        }
    }

    static MySqlGrants read(Connection connection) throws SQLException {
        return read(connection, "SHOW GRANTS");
    }

    /** Returns the privileges of an account, without those of its roles. That of another user needs a privilege. */
    static MySqlGrants of(Connection connection, String account) throws SQLException {
        return read(connection, "SHOW GRANTS FOR " + account);
    }

    boolean hasRoles() {
        return hasRoles;
    }

    private static MySqlGrants read(Connection connection, String statement) throws SQLException {
        try {
            return new MySqlGrants(CatalogueQuery.texts(connection, statement));
        } catch (SQLException e) {
            if (e.getErrorCode() == SKIP_GRANT_TABLES) {
                return new MySqlGrants(List.of("GRANT ALL PRIVILEGES ON *.* TO everyone"));
            }
            throw e;
        }
    }

    /**
     * Whether the session has a privilege, such as {@code TRIGGER}, on a table. Pass {@code *} as the table to ask
     * about a whole database, and as the database to ask about the whole server.
     */
    boolean has(String privilege, String database, String table) {
        List<Grant> matching = grants.stream()
                .filter(grant -> grant.privileges().contains(privilege)
                        || grant.privileges().contains("ALL PRIVILEGES"))
                .filter(grant -> grant.database().matcher(database).matches())
                .filter(grant -> grant.table().equals("*") || grant.table().equals(table))
                .toList();
        return !matching.isEmpty() && matching.stream().noneMatch(Grant::revoked);
    }

    /**
     * Converts the database name in a grant, which is a {@code LIKE} pattern such as {@code shop_%}, to a regular
     * expression. Callers of {@link #has} pass the name {@code *} to ask about the whole server, so only a grant
     * {@code ON *.*} matches that name; the pattern {@code %} does not.
     */
    private static Pattern databases(String written) {
        if (written.equals("*")) {
            return Pattern.compile(".*");
        }
        String like = unquoted(written);
        StringBuilder regex = new StringBuilder("(?!\\*$)");
        for (int i = 0; i < like.length(); i++) {
            char c = like.charAt(i);
            if (c == '%' || c == '_') {
                regex.append(c == '%' ? ".*" : ".");
            } else {
                regex.append(Pattern.quote(String.valueOf(c == '\\' && i + 1 < like.length() ? like.charAt(++i) : c)));
            }
        }
        return Pattern.compile(regex.toString());
    }

    private static String unquoted(String name) {
        return name.startsWith("`") || name.startsWith("\"")
                ? name.substring(1, name.length() - 1).replace("``", "`")
                : name;
    }
}
