package dev.fencing.database.histories;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.FaultKind;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.Indirection;
import dev.fencing.finding.Migration;
import dev.fencing.finding.Rule;
import dev.fencing.finding.Severity;
import dev.fencing.finding.WriteSite;
import dev.fencing.input.Inputs;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.file.MigrationStep.Overtaking;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.result.ResultFilters;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks migration histories, and places Java migrations in them. */
public final class MigrationCheck {

    /** Matches a routine, trigger or rule, which still runs after the migration that creates it. */
    private static final Pattern LASTING =
            Pattern.compile("(?i)\\bcreate\\b[^;(]{0,100}\\b(?:function|procedure|trigger|rule|event|package)\\b");

    /** The rules for writes, which do not apply before a table is protected. */
    private static final Set<Rule> OF_WRITES = EnumSet.of(
            Rule.UnfencedWrite,
            Rule.UnverifiableWrite,
            Rule.UnverifiableSql,
            Rule.UnfencedClaim,
            Rule.UnfencedAcknowledgement);

    private final Inputs inputs;
    private final SqlRules checker;

    private final String dialect;
    private final Optional<TableName> leaseTable;
    private final IdentityHashMap<List<MigrationStep>, Optional<TableName>> leaseTables = new IdentityHashMap<>();

    public MigrationCheck(Inputs inputs, SqlRules checker) {
        this(inputs, checker, "auto", Optional.empty());
    }

    /**
     * @param dialect the value of {@code fencing.dialect}
     * @param leaseTable the table with which protection starts; empty if no table has {@code requestsMayWrite}
     */
    public MigrationCheck(Inputs inputs, SqlRules checker, String dialect, Optional<TableName> leaseTable) {
        this.leaseTable = leaseTable;
        this.dialect = dialect.strip().toLowerCase(Locale.ROOT);
        this.inputs = inputs;
        this.checker = checker;
    }

    /** Returns the schema after all migrations. */
    public Schema schema() {
        return after(Schema.unknown());
    }

    /** The same on top of another module's schema. */
    public Schema after(Schema before) {
        Schema schema = before;
        for (List<MigrationStep> history : inputs.histories()) {
            // Another order of the same migrations leaves the same schema.
            if (reordering(history).isEmpty()) {
                schema = checker.withSchema(schema).schemaAfter(migrations(history));
            }
        }
        return schema;
    }

    /**
     * Checks the SQL. A statement in several histories, or also in a script, is reported once.
     *
     * @param ofScripts the result of the module's scripts, which is included
     */
    public CheckResult sql(CheckResult ofScripts) {
        HistoryResults results = new HistoryResults();
        for (List<MigrationStep> history : inputs.histories()) {
            CheckResult result = check(history, leaseTableOf(history));
            Stream<SqlSource> texts =
                    history.stream().flatMap(step -> Stream.concat(step.texts().stream(), step.undoing().stream()));
            results.add(
                    texts,
                    result,
                    finding -> reordering(history)
                            .map(why -> explained(finding, why))
                            .orElse(finding));
        }
        results.add(inputs.scripts().stream(), ofScripts, finding -> finding);
        for (List<MigrationStep> history : inputs.histories()) {
            Map<String, Overtaking> doubts = doubts(history);
            if (!doubts.isEmpty()) {
                results.addOld(
                        checker.history(
                                history.stream()
                                        .map(step -> new Migration(
                                                step.name(), step.texts(), List.of(), Migration.Timing.OUT_OF_ORDER))
                                        .toList(),
                                leaseTableOf(history)),
                        finding -> doubted(finding, doubts));
            }
        }
        // An applied migration cannot be edited, so what accepted its writes before the lease table came must stay in
        // use.
        for (List<MigrationStep> history : inputs.histories()) {
            if (leaseTableOf(history).isPresent()) {
                results.addOld(check(history, Optional.empty()), MigrationCheck::hidden);
            }
        }
        // The Java analysis reports the DDL in Java migrations itself.
        return ResultFilters.filter(
                results.merged(),
                finding -> !finding.path().endsWith(".java") || finding.rule() == Rule.EpochColumnMissing);
    }

    /**
     * Exempts, in the result of the Java analysis, the writes of migrations that run before their table is protected.
     */
    public CheckResult inHistory(CheckResult java) {
        Map<String, Set<String>> protectedIn = new HashMap<>();
        Map<String, Map<String, MigrationStep>> startsFor = new HashMap<>();
        for (List<MigrationStep> history : inputs.histories()) {
            if (history.stream().allMatch(step -> step.javaFiles().isEmpty())) {
                continue;
            }
            List<Set<TableName>> tables = checker.protectedTables(migrations(history), leaseTableOf(history));
            Map<String, MigrationStep> starts = starts(history);
            for (int i = 0; i < history.size(); i++) {
                for (String path : history.get(i).javaFiles()) {
                    startsFor.putIfAbsent(path, starts);
                    protectedIn
                            .computeIfAbsent(path, p -> new HashSet<>())
                            .addAll(tables.get(i).stream()
                                    .map(TableName::toString)
                                    .toList());
                }
            }
        }
        protectedIn
                .keySet()
                .removeIf(path ->
                        LASTING.matcher(inputs.texts().getOrDefault(path, "")).find());
        List<Finding> findings = new ArrayList<>();
        for (Finding finding : java.findings()) {
            boolean isWrite = OF_WRITES.contains(finding.rule())
                    || finding.evidence()
                            .indirection()
                            .filter(Indirection.IndirectWrite.class::isInstance)
                            .isPresent();
            Optional<String> table = finding.table().filter(any -> finding.rule() != Rule.UnverifiableWrite);
            if (!isWrite || counts(protectedIn.get(finding.path()), table)) {
                findings.add(finding);
            } else {
                doubted(finding, doubts(startsFor.getOrDefault(finding.path(), Map.of())))
                        .or(() -> leaseTable.isPresent() ? hidden(finding) : Optional.empty())
                        .ifPresent(findings::add);
            }
        }
        List<WriteSite> sites = new ArrayList<>();
        for (WriteSite site : java.sites()) {
            if (counts(protectedIn.get(site.path()), Optional.of(site.table()).filter(table -> !table.equals("*")))) {
                sites.add(site);
            } else {
                Optional.ofNullable(
                                startsFor.getOrDefault(site.path(), Map.of()).get(site.table()))
                        .ifPresent(start -> sites.add(site.old(start.name())));
            }
        }
        return new CheckResult(findings, sites);
    }

    /** Returns the migration that starts each table's protection, if one does. */
    private Map<String, MigrationStep> starts(List<MigrationStep> history) {
        Map<String, MigrationStep> starts = new HashMap<>();
        checker.timeline(migrations(history), leaseTableOf(history))
                .starts()
                .forEach((table, index) -> starts.put(table.name().toString(), history.get(index)));
        return starts;
    }

    /** Returns the tables whose protection may have started before any of the earlier migrations was added. */
    private Map<String, Overtaking> doubts(List<MigrationStep> history) {
        return history.stream().allMatch(step -> step.overtaking().isEmpty()) ? Map.of() : doubts(starts(history));
    }

    private static Map<String, Overtaking> doubts(Map<String, MigrationStep> starts) {
        Map<String, Overtaking> doubts = new TreeMap<>();
        starts.forEach((table, start) ->
                start.overtaking().filter(why -> !why.known()).ifPresent(why -> doubts.put(table, why)));
        return doubts;
    }

    /** Returns the lease table, if the history creates it in a migration whose predecessors are known to run first. */
    private Optional<TableName> leaseTableOf(List<MigrationStep> history) {
        return leaseTables.computeIfAbsent(history, key -> {
            List<MigrationStep> ordered = history.stream()
                    .filter(MigrationCheck::hasKnownPredecessors)
                    .toList();
            return leaseTable.filter(
                    name -> checker.timeline(migrations(ordered), leaseTable).waitsForLeaseTable());
        });
    }

    /** Liquibase runs a new changeSet wherever it stands, and only a generated changelog lists the old ones. */
    private static boolean hasKnownPredecessors(MigrationStep step) {
        return step.overtaking().map(Overtaking::known).orElse(true)
                && (!step.isChangeSet() || step.name().contains("::fencing:"));
    }

    /** Returns the warning for an old write that would be this error if it were new. */
    private static Optional<Finding> doubted(Finding finding, Map<String, Overtaking> doubts) {
        if (finding.defaultSeverity() != Severity.ERROR) {
            return Optional.empty();
        }
        return finding.table()
                .map(table -> Optional.ofNullable(doubts.get(table)))
                .orElseGet(() -> doubts.values().stream().findFirst())
                .map(why -> finding.as(Rule.UnverifiableMigration)
                        .saying(
                                "This write"
                                        + finding.table().map(" to "::concat).orElse("") + " may not be old. "
                                        + why.reason(),
                                why.remedy()));
    }

    private static Optional<Finding> hidden(Finding old) {
        return old.rule() == Rule.UnusedAllowance ? Optional.empty() : Optional.of(old.ofKind(FaultKind.OLD_WRITE));
    }

    /** Returns why a history is not in the order of a fresh database, if that is so. */
    private static Optional<Overtaking> reordering(List<MigrationStep> history) {
        return history.stream()
                .flatMap(step -> step.overtaking().stream())
                .filter(Overtaking::known)
                .reduce((earlier, later) -> later);
    }

    private static Finding explained(Finding finding, Overtaking why) {
        return finding.adding(why.reason())
                .withFix(finding.fixKind(), finding.fix().and(Fix.Caller.ANY, why.remedy()));
    }

    /** The epoch column is added only for the configured database, so the folders of the others need not have it. */
    private CheckResult check(List<MigrationStep> history, Optional<TableName> lease) {
        CheckResult result = checker.history(migrations(history), lease);
        Set<String> folders = vendorFolders(history);
        boolean ofAnother = !folders.isEmpty()
                && !folders.contains(dialect)
                && inputs.histories().stream()
                        .anyMatch(each -> vendorFolders(each).contains(dialect));
        return ResultFilters.filter(result, finding -> !ofAnother || finding.rule() != Rule.EpochColumnMissing);
    }

    private static Set<String> vendorFolders(List<MigrationStep> history) {
        return history.stream()
                .filter(step -> !step.isChangeSet())
                .flatMap(step -> step.databases().stream())
                .collect(Collectors.toSet());
    }

    private static boolean counts(@Nullable Set<String> protectedTables, Optional<String> written) {
        return protectedTables == null || written.map(protectedTables::contains).orElse(!protectedTables.isEmpty());
    }

    private static List<Migration> migrations(List<MigrationStep> history) {
        return history.stream().map(MigrationStep::migration).toList();
    }
}
