package dev.fencing.run.database;

import dev.fencing.database.live.LiveSchema;
import dev.fencing.database.migrations.LeaseTable;
import dev.fencing.finding.FileRange;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.Rule;
import dev.fencing.run.check.read.Build;
import dev.fencing.run.check.read.NamedCounters;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Identifier;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.startup.CounterLag;
import dev.fencing.runtime.internal.startup.CounterLag.Epochs;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The result of comparing the shared counters of a live database with its stored epochs.
 *
 * @param notes one for each counter that could not be compared
 */
record LiveCounters(List<Finding> findings, List<String> notes) {

    private static final int TIMEOUT_SECONDS = 120;

    /** Scans the tables, without locking their rows. */
    static LiveCounters read(Connection connection, LiveSchema live, Build build) throws SQLException {
        Declarations declared = DatabaseRun.declarations(build);
        NamedCounters named = DatabaseRun.counters(build);
        if (!named.isEmpty()
                || build.modules().stream()
                        .anyMatch(each -> !each.inputs().sources().isEmpty())) {
            return read(connection, live, declared, named);
        }
        // Without sources, nothing says whether the usual counter is in use, so it gets only a note.
        NamedCounters usual = new NamedCounters(List.of(CounterReset.USUAL_COUNTER), List.of(), List.of(), Map.of());
        return new LiveCounters(
                List.of(),
                read(connection, live, declared, usual).findings().stream()
                        .map(each -> "This matters only if your jobs use a shared counter. " + each.message() + " "
                                + each.remedy().orElse(""))
                        .toList());
    }

    private static LiveCounters read(Connection connection, LiveSchema live, Declarations declared, NamedCounters named)
            throws SQLException {
        List<Finding> findings = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        List<String> counters = Dialect.isSupported(connection) ? named.on(live.dialectId()) : List.of();
        for (String counter : counters) {
            try {
                List<Epochs> stored = new ArrayList<>();
                for (Epochs each : epochsFrom(counter, counters.size() == 1, declared, named)) {
                    stored.add(new Epochs(locate(connection, live, each.table()), each.column(), ""));
                }
                CounterLag.find(connection, locate(connection, live, counter), stored, TIMEOUT_SECONDS)
                        .ifPresent(lag -> findings.add(finding(counter, lag)));
            } catch (SQLException unreadable) {
                notes.add("The shared counter " + counter + " was not compared with the stored epochs: "
                        + String.valueOf(unreadable.getMessage())
                                .lines()
                                .findFirst()
                                .orElse("")
                        + (Failures.isDenied(unreadable) ? ". Grant SELECT on it and on its tables." : "."));
            }
        }
        return new LiveCounters(List.copyOf(findings), List.copyOf(notes));
    }

    /** Among several counters, the sources do not show which one has written a fenced table. */
    private static List<Epochs> epochsFrom(
            String counter, boolean isOnlyCounter, Declarations declared, NamedCounters named) {
        List<Epochs> stored = new ArrayList<>();
        for (FencedTable table : declared.fenced()) {
            if (isOnlyCounter && table.hasEpochColumn() && !table.oneJobPerRow()) {
                stored.add(new Epochs(table.name().toString(), table.epochColumn(), ""));
            }
        }
        for (Map.Entry<String, String> jobs : named.ofTables().entrySet()) {
            if (jobs.getValue().equals(counter) && LeaseTable.isName(jobs.getKey())) {
                String column = declared.claims().stream()
                        .filter(table -> TableName.parse(jobs.getKey())
                                .filter(table.name()::matches)
                                .isPresent())
                        .map(ClaimTable::epochColumn)
                        .findFirst()
                        .orElse("lease_epoch");
                stored.add(new Epochs(jobs.getKey(), column, ""));
            }
        }
        return stored;
    }

    /** Looks in the connection's schema, and then in those of the declared tables. */
    private static String locate(Connection connection, LiveSchema live, String name) throws SQLException {
        String quote = connection.getMetaData().getIdentifierQuoteString();
        List<String> candidates = new ArrayList<>(List.of(name));
        live.schemas().stream()
                .filter(schema -> !name.contains("."))
                .map(schema -> Identifier.schema(schema.replace(quote, quote + quote), quote) + "." + name)
                .forEach(candidates::add);
        SQLException failure = null;
        for (String candidate : candidates) {
            try {
                Jdbc.execute(connection, "SELECT 1 FROM " + candidate + " WHERE 1 = 0");
                return candidate;
            } catch (SQLException e) {
                failure = failure == null || Failures.isDenied(e) ? e : failure;
            }
        }
        throw Objects.requireNonNull(failure);
    }

    private static Finding finding(String counter, CounterLag lag) {
        return Finding.of(
                Rule.EpochCounterReset,
                new FileRange("database/" + counter + ".sql", 0, 0),
                Optional.empty(),
                lag.problem(),
                Fix.of(lag.remedy()));
    }
}
