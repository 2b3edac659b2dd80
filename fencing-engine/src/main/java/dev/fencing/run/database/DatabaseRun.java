package dev.fencing.run.database;

import dev.fencing.database.guards.GuardMode;
import dev.fencing.database.guards.ObservedWrites;
import dev.fencing.database.live.EpochColumns;
import dev.fencing.database.live.LiveGuards;
import dev.fencing.database.live.LiveSchema;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Migration;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.report.CountPhrases;
import dev.fencing.report.Coverage;
import dev.fencing.report.GuardStatus;
import dev.fencing.report.Overrides;
import dev.fencing.report.Report;
import dev.fencing.run.check.complete.ClaimColumns;
import dev.fencing.run.check.complete.MissingEpochColumns;
import dev.fencing.run.check.read.Build;
import dev.fencing.run.check.read.DeclaredNames;
import dev.fencing.run.check.read.NamedCounters;
import dev.fencing.run.check.read.SequenceEpochs;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.result.ResultFilters;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks a live database and returns its report. */
public final class DatabaseRun {

    /** How many records of one table are shown. */
    private static final int MAX_RECORDS = 50;

    private DatabaseRun() {}

    /**
     * Connects to the database of a build's checked modules and checks it once, with the options of the first. No
     * message contains the password.
     *
     * @throws ConfigurationException if no table is declared, or the database cannot be read
     */
    public static Report of(List<ModuleConfig> modules, LiveDatabase database) {
        try (Connection connection = database.getConnection()) {
            connection.setReadOnly(true);
            return of(modules, connection);
        } catch (SQLException refused) {
            throw new ConfigurationException("The database cannot be read: " + database.redacted(refused) + ".");
        }
    }

    /**
     * Reads and checks the declared tables and the objects that can write them. The database is not changed.
     *
     * @throws ConfigurationException if no table is declared
     * @throws SQLException if a query fails
     */
    public static Report of(List<ModuleConfig> modules, Connection connection) throws SQLException {
        try (Build build = Build.complete(modules)) {
            return of(build.checked().get(0).config(), build, connection);
        }
    }

    static Declarations declarations(Build build) {
        return build.checked().stream()
                .map(build::declarations)
                .reduce(Declarations.none(), (all, next) -> all.and(next.without(all)));
    }

    static NamedCounters counters(Build build) {
        return NamedCounters.in(build, build.checked().get(0).module().tableGroup());
    }

    private static Report of(CheckConfig config, Build build, Connection connection) throws SQLException {
        Declarations declarations = declarations(build);
        if (declarations.isEmpty() && !config.allowEmpty()) {
            throw new ConfigurationException(frontEnd -> DeclaredNames.nothingDeclared(frontEnd) + ".");
        }
        LiveSchema live = LiveSchema.read(connection, declarations);
        LiveCounters counters = LiveCounters.read(connection, live, build);
        // The definitions have no order, so they are checked as one migration, in their final state.
        List<Migration> all = List.of(new Migration("database", live.sources()));
        SqlRules checker = new SqlRules(declarations);
        Schema schema = checker.schemaAfter(all);
        List<Finding> columns = EpochColumns.check(live, schema);
        CheckResult history = ResultFilters.filter(
                checker.history(all, Optional.empty()), finding -> true, site -> site.status() != WriteSite.Status.OLD);
        // A nullable epoch of a claim table is reported once, at its column.
        List<Finding> others = history.findings().stream()
                .filter(each -> each.rule() != Rule.EpochColumnNullable
                        || columns.stream()
                                .noneMatch(own ->
                                        own.rule() == each.rule() && own.path().equals(each.path())))
                .toList();
        CheckResult result = new CheckResult(others, history.sites())
                .and(new CheckResult(columns, List.of()))
                .and(new CheckResult(counters.findings(), List.of()))
                .and(new CheckResult(live.findings(), List.of()));

        List<String> notes = new ArrayList<>(ClaimColumns.unknown(declarations, schema, config.frontEnd()));
        notes.addAll(live.guardNotes());
        notes.addAll(counters.notes());
        Coverage coverage = new Coverage(
                DeclaredNames.sorted(declarations),
                MissingEpochColumns.in(result, declarations, schema, List.of()),
                Map.of(Coverage.Kind.DEFINITION, live.sources().size()),
                0,
                live.unread(),
                notes,
                List.of(),
                Set.of(),
                new Overrides(config.controls().severities(), Map.of()),
                status(live.intactGuards()),
                false);
        return Report.of(new SequenceEpochs(build.checked(), declarations).accept(result), live.texts(), coverage);
    }

    private static GuardStatus status(List<LiveGuards> tables) {
        List<String> lines = new ArrayList<>();
        for (LiveGuards each : tables) {
            String guards = "The guards of " + each.table();
            if (each.mode() == GuardMode.ENFORCE) {
                lines.add(guards + " enforce.");
            } else if (each.records().isEmpty()) {
                lines.add(guards + " observe. Their records cannot be read.");
            } else {
                List<LiveGuards.Writes> records = each.records().get();
                lines.add(guards + " observe. They "
                        + (records.isEmpty()
                                ? "have recorded no unfenced write."
                                : "would have refused, latest first:"));
                records.stream().limit(MAX_RECORDS).map(DatabaseRun::line).forEach(lines::add);
                if (records.size() > MAX_RECORDS) {
                    lines.add("  … and " + (records.size() - MAX_RECORDS) + " earlier ones in " + ObservedWrites.TABLE);
                }
            }
        }
        return new GuardStatus(
                tables.stream()
                        .filter(each -> each.mode() == GuardMode.OBSERVE)
                        .map(each -> each.table().toString())
                        .toList(),
                lines);
    }

    private static String line(LiveGuards.Writes writes) {
        return "  " + writes.operation() + " by " + writes.user()
                + writes.client().map(client -> " from " + client).orElse("")
                + (writes.shared() ? " and by others" : "") + ": " + CountPhrases.of(writes.count(), writes.unit())
                + ", last at " + writes.last().truncatedTo(ChronoUnit.SECONDS);
    }
}
