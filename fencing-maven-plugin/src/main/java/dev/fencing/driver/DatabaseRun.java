package dev.fencing.driver;

import dev.fencing.database.EpochColumns;
import dev.fencing.database.LiveSchema;
import dev.fencing.report.Coverage;
import dev.fencing.report.Overrides;
import dev.fencing.report.Report;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.FenceChecker;
import dev.fencing.rule.Migration;
import dev.fencing.schema.Schema;
import dev.fencing.table.Declarations;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Checks a live database and returns its report. */
public final class DatabaseRun {

    private DatabaseRun() {}

    /**
     * Reads and checks the declared tables and the objects that can write them. The database is not changed.
     *
     * @throws ConfigurationException if no table is declared
     * @throws SQLException if a query fails
     */
    public static Report of(CheckConfig config, Connection connection) throws SQLException {
        Declarations declarations = CheckRun.declarations(config);
        if (declarations.isEmpty() && !config.allowEmpty()) {
            throw new ConfigurationException(frontEnd -> CheckRun.nothingDeclared(frontEnd) + ".");
        }
        LiveSchema live = LiveSchema.read(connection, declarations);
        // The definitions have no order, so they are checked as one migration, in their final state.
        List<Migration> all = List.of(new Migration("database", live.sources()));
        FenceChecker checker = new FenceChecker(declarations);
        Schema schema = checker.schemaAfter(all);
        CheckResult result = checker.history(all)
                .and(new CheckResult(EpochColumns.check(live, schema), List.of()))
                .and(new CheckResult(live.brokenGuards(), List.of()))
                .and(new CheckResult(live.nonTransactionalTables(), List.of()))
                .and(new CheckResult(live.unreadableDefinitions(), List.of()));

        List<String> notes = new ArrayList<>(ClaimColumns.unknown(declarations, schema, config.frontEnd()));
        notes.addAll(live.guardNotes());
        Coverage coverage = new Coverage(
                CheckRun.names(declarations),
                MissingEpochColumns.in(result, declarations, schema, List.of()),
                Map.of(Coverage.Kind.DEFINITION, live.sources().size()),
                0,
                live.unread(),
                notes,
                List.of(),
                new Overrides(config.controls().severities(), Map.of()));
        return Report.of(result, live.texts(), coverage);
    }
}
