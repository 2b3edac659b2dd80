package dev.fencing.run.check.find;

import dev.fencing.baseline.BaselineEntry;
import dev.fencing.database.guards.GuardMode;
import dev.fencing.database.guards.GuardState;
import dev.fencing.database.guards.GuardedTable;
import dev.fencing.database.migrations.GuardChanges;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.FileRange;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.input.mybatis.MapperStatement;
import dev.fencing.report.CountPhrases;
import dev.fencing.run.check.read.BaselineLookup;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.check.read.Program;
import dev.fencing.run.check.sources.JavaSourceCheck;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sqlrules.result.UnmarkedWriters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Predicts the writes of Java and Kotlin code that the checks accept and the guards refuse. A write whose outcome
 * depends on the stored epochs is left out.
 *
 * @param group the modules that use the database; any of them may install the guards
 * @param acceptsAll whether this run writes a baseline, which must also accept what its own entries bring to light
 */
record RefusedCode(Program program, List<LoadedModule> group, List<MapperStatement> statements, boolean acceptsAll) {

    private static final int LISTED = 10;
    private static final Set<String> UNCERTAIN =
            Set.of(Rule.UnverifiableWrite.id(), Rule.UnverifiableSql.id(), Rule.UnparsableSql.id());

    /** What lets a write pass. */
    private enum Need {
        NOTHING,
        /** A presented epoch, or a non-job writer. */
        MARK,
        /** An epoch in the statement, or a non-job writer. */
        NEW_EPOCH,
        /** Nobody may truncate a table on PostgreSQL. */
        DELETE
    }

    private record Refused(UnmarkedWriters.Writer writer, String kind, Need need) {}

    /** Returns one finding for each table. A write that is an error already is not among them. */
    CheckResult in(List<WriteSite> sites, Declarations declarations, JavaSourceCheck sources) {
        List<GuardState> states = sites.isEmpty() ? List.of() : guards(group);
        if (states.isEmpty()) {
            return CheckResult.empty();
        }
        Set<String> baselined = baselinedTables();
        Set<String> migrations = group.stream()
                .flatMap(module -> module.inputs().histories().stream().flatMap(List::stream))
                .flatMap(step -> step.javaFiles().stream())
                .collect(Collectors.toSet());
        Map<String, List<WriteSite>> byTable = sites.stream()
                .filter(site ->
                        !site.passesGuards() && !UNCERTAIN.contains(site.note()) && !migrations.contains(site.path()))
                .filter(site ->
                        site.status() != WriteSite.Status.VIOLATING || acceptsAll || baselined.contains(site.table()))
                .collect(Collectors.groupingBy(WriteSite::table));
        UnmarkedWriters sessions = sources.sessions(sites);
        List<Finding> findings = new ArrayList<>();
        for (GuardedTable table : GuardedTable.guardable(declarations)) {
            Set<Boolean> onPostgreSql = states.stream()
                    .flatMap(state -> state.on(table.name()).stream())
                    .map(guard -> guard.function().isPresent())
                    .collect(Collectors.toCollection(TreeSet::new));
            List<Refused> refused = new ArrayList<>();
            for (WriteSite site : onPostgreSql.isEmpty()
                    ? List.<WriteSite>of()
                    : byTable.getOrDefault(table.name().toString(), List.of())) {
                Need need = need(site, table.order(), onPostgreSql.contains(true));
                if (need != Need.NOTHING) {
                    sessions.unmarked(site, mapperMethod(site), need == Need.MARK)
                            .ifPresent(writer -> refused.add(new Refused(writer, site.kind(), need)));
                }
            }
            if (!refused.isEmpty()) {
                boolean enforces = states.stream()
                        .anyMatch(state -> state.mode(table.name()).equals(Optional.of(GuardMode.ENFORCE)));
                findings.add(finding(table.name().toString(), refused, onPostgreSql, enforces));
            }
        }
        return new CheckResult(findings, List.of());
    }

    private static Need need(WriteSite site, GuardedTable.Order order, boolean onPostgreSql) {
        if (order == GuardedTable.Order.COUNTER || site.cover() == WriteSite.Cover.UNCALLED) {
            return Need.NOTHING;
        }
        boolean isStrict = order == GuardedTable.Order.STRICT;
        boolean hasEpoch = order != GuardedTable.Order.TRANSACTION;
        Need ofAnyWrite = hasEpoch ? Need.NOTHING : Need.MARK;
        return switch (site.effect()) {
            case DDL -> Need.NOTHING;
            case TRUNCATE -> onPostgreSql ? Need.DELETE : Need.NOTHING;
            case DELETE -> Need.MARK;
            // Only PostgreSQL can tell that an update of a reentrant table left the epoch out.
            case UPDATE -> isStrict || (hasEpoch && onPostgreSql) ? Need.NEW_EPOCH : ofAnyWrite;
            case GENERATED_UPDATE -> isStrict && site.status() != WriteSite.Status.FENCED ? Need.NEW_EPOCH : ofAnyWrite;
            case OTHER -> ofAnyWrite;
        };
    }

    private static Finding finding(String table, List<Refused> refused, Set<Boolean> onPostgreSql, boolean enforces) {
        List<Refused> sorted = refused.stream()
                .sorted(Comparator.comparing((Refused each) -> each.writer().path())
                        .thenComparingInt(each -> each.writer().start()))
                .toList();

        List<String> writes = sorted.stream()
                .map(each -> (each.kind().equals("CALL") ? "a call" : each.kind()) + " in "
                        + each.writer().name())
                .distinct()
                .toList();
        Set<Need> needs = sorted.stream().map(Refused::need).collect(Collectors.toSet());
        List<String> remedy = new ArrayList<>();
        if (needs.contains(Need.DELETE)) {
            remedy.add("Write DELETE FROM " + table + " instead of TRUNCATE.");
        }
        if (needs.contains(Need.NEW_EPOCH)) {
            remedy.add("In a job, an update must compare and set the epoch.");
        }
        if (needs.contains(Need.MARK)) {
            remedy.add("In a job, present the epoch first in the same transaction:");
            onPostgreSql.forEach(each -> remedy.add(
                    each
                            ? "    SELECT set_config('fencing.epoch', CAST(? AS TEXT), true)"
                            : "    SET @fencing_epoch = ?    -- and afterwards: SET @fencing_epoch = NULL"));
        }
        remedy.add("Outside a job, execute this first in the same transaction:");
        onPostgreSql.forEach(each -> remedy.add(
                each
                        ? "    SELECT set_config('fencing.non_job', 'on', true)"
                        : "    SET @fencing_non_job = 1    -- and afterwards: SET @fencing_non_job = NULL"));
        UnmarkedWriters.Writer first = sorted.get(0).writer();
        Finding finding = Finding.of(
                Rule.RefusedWrite,
                new FileRange(first.path(), first.start(), first.start()),
                Optional.of(table),
                "The guards of " + table + " will refuse these writes" + (enforces ? "" : ", once they enforce") + ": "
                        + CountPhrases.list(writes, LISTED) + ".",
                Fix.of(String.join("\n", remedy)));
        // A baseline that accepts the finding does not accept a further write.
        return finding.about(
                StatementDigest.of(sorted.stream().map(RefusedCode::storedName).distinct()));
    }

    /** Baselines hold a hash of this name, so it must stay as it is when the message is reworded. */
    private static String storedName(Refused write) {
        return (write.kind().equals("CALL") ? "a call" : write.kind()) + " in "
                + write.writer().name();
    }

    /** Returns the guards that each history of some modules leaves, and those of each plain script. */
    static List<GuardState> guards(List<LoadedModule> group) {
        return group.stream()
                .map(LoadedModule::inputs)
                .flatMap(inputs -> Stream.concat(
                        GuardChanges.after(inputs.histories()),
                        inputs.scripts().stream().map(script -> GuardState.after(List.of(script)))))
                .filter(state -> !state.guards().isEmpty())
                .toList();
    }

    private Set<String> baselinedTables() {
        try {
            return program.checked().stream()
                    .map(module -> BaselineLookup.target(module.config()))
                    .distinct()
                    .flatMap(file -> BaselineLookup.readMerged(file).entries().stream())
                    .map(BaselineEntry::table)
                    .collect(Collectors.toSet());
        } catch (ConfigurationException unreadable) {
            // A check has reported it already, and a new baseline replaces it.
            return Set.of();
        }
    }

    private Optional<String> mapperMethod(WriteSite site) {
        return statements.stream()
                .filter(each -> each.path().equals(site.path()) && start(each) <= site.start())
                .max(Comparator.comparingInt(RefusedCode::start))
                .map(MapperStatement::method);
    }

    private static int start(MapperStatement statement) {
        return statement.text().sourceOffset(0);
    }
}
