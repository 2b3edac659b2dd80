package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Asks a database's catalogue whether a query may call a function that writes. A name alone does not tell, because a
 * user's function may share it with a built-in one. Thread-safe.
 */
final class UserFunctions {
    private static final int MAX_KNOWN = 10_000;

    private record Name(String database, String function) {}

    /** @param askedAt a value of {@link System#nanoTime} */
    private record Answer(boolean mayWrite, long askedAt) {}

    /** Shared, because a wrapped connection does not know its pool. */
    private static final Map<Name, Answer> KNOWN = new ConcurrentHashMap<>();

    private UserFunctions() {}

    /** @param since the earliest time, by {@link System#nanoTime}, of an answer that is still trusted */
    static boolean mayWrite(Connection connection, Dialect dialect, Set<String> names, long since) throws SQLException {
        if (names.isEmpty()) {
            return false;
        }
        String database = connection.getMetaData().getURL() + " " + connection.getCatalog();
        List<String> unknown = new ArrayList<>();
        for (String name : names) {
            Answer answer = KNOWN.get(new Name(database, name));
            if (answer == null || answer.askedAt() - since < 0) {
                unknown.add(name);
            } else if (answer.mayWrite()) {
                return true;
            }
        }
        if (unknown.isEmpty()) {
            return false;
        }
        long now = System.nanoTime();
        Set<String> writing = ask(connection, dialect, unknown);
        if (KNOWN.size() >= MAX_KNOWN) {
            KNOWN.clear();
        }
        unknown.forEach(name -> KNOWN.put(new Name(database, name), new Answer(writing.contains(name), now)));
        return !writing.isEmpty();
    }

    private static Set<String> ask(Connection connection, Dialect dialect, List<String> names) throws SQLException {
        String sql = dialect.writingFunctions()
                .replace("{names}", String.join(", ", Collections.nCopies(names.size(), "?")));
        Set<String> writing = new HashSet<>();
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            Jdbc.bind(query, names.toArray());
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    writing.add(rows.getString(1));
                }
            }
        }
        return writing;
    }
}
