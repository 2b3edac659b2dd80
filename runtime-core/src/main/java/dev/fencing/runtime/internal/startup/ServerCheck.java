package dev.fencing.runtime.internal.startup;

import dev.fencing.runtime.StartupFinding;
import dev.fencing.runtime.internal.jdbc.Dialect;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The part of the {@code StartupCheck} that concerns the server and the session, whatever the tables are. */
public final class ServerCheck {
    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.StartupCheck");
    private static final Pattern REPLAY = Pattern.compile("(?i)[?&]transactionReplay=true");

    private ServerCheck() {}

    public static List<StartupFinding> run(Connection connection, Dialect dialect) throws SQLException {
        List<StartupFinding> findings = new ArrayList<>();
        // MariaDB's driver reports all options in the URL, also those that were passed as properties.
        if (REPLAY.matcher(String.valueOf(connection.getMetaData().getURL())).find()) {
            findings.add(new StartupProblem.TransactionReplay());
        }
        Optional<String> imitation = firstValue(connection, dialect.imitation());
        imitation.map(StartupProblem.UntestedEngine::new).ifPresent(findings::add);
        if (imitation.isEmpty()) {
            if (values(connection, dialect.unsynchronisedReads()).size() == 2) {
                findings.add(new StartupProblem.UnsynchronisedReads());
            }
            firstValue(connection, dialect.roleThatCannotEndSessions())
                    .ifPresent(
                            role -> LOGGER.log(
                                    Level.WARNING,
                                    "Connections run as the role " + role
                                            + ", which may not end the sessions of the user who"
                                            + " logs in. A paused worker will keep its locks. Grant pg_signal_backend to the role."));
        }
        return findings;
    }

    private static Optional<String> firstValue(Connection connection, Optional<String> query) throws SQLException {
        return values(connection, query).stream().findFirst();
    }

    private static List<String> values(Connection connection, Optional<String> query) throws SQLException {
        List<String> values = new ArrayList<>();
        if (query.isPresent()) {
            try (Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery(query.get())) {
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
        }
        return values;
    }
}
