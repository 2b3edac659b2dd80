package dev.fencing.sqlrules.check;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.FileRange;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.JavaPlace;
import dev.fencing.finding.JavaPlace.Permission;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteContext;
import dev.fencing.finding.WriteSite;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.message.Messages;
import dev.fencing.sqlrules.result.ResultFilters;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Separates the statements that only lack a fenced job around them from those that are wrong wherever they run. Such a
 * statement is checked a second time, as if a job ran it, and the Java analysis then checks its callers.
 */
public record JobStatements(Declarations declarations) {

    private static final Set<Rule> SETTLED_BY_JOB = Set.of(Rule.UnfencedWrite, Rule.IndirectWrite, Rule.UnparsableSql);

    /** Whether a job might remove a finding: it is about an unfenced write to a table without an epoch column. */
    public boolean needsJob(CheckResult alone) {
        return alone.findings().stream()
                .anyMatch(each -> SETTLED_BY_JOB.contains(each.rule())
                        && !Messages.isIncomplete(each)
                        && each.table().filter(this::hasNoEpoch).isPresent());
    }

    /** Returns the place as it is in a job. The tables of a {@code @FencedWrite} still restrict it. */
    public JavaPlace inJob(JavaPlace place, String className) {
        WriteContext context = place.context();
        List<TableName> tables = declarations.fenced().stream()
                .filter(table -> !table.hasEpochColumn())
                .map(FencedTable::name)
                .toList();
        return new JavaPlace(
                place.permission() instanceof Permission.FencedWrite
                        ? place.permission()
                        : new Permission.FencedWrite(tables, className),
                place.claims(),
                place.moduleHasClaims(),
                place.run(),
                place.bindings(),
                place.method(),
                new WriteContext(
                        true,
                        context.generated(),
                        context.nonJobTables(),
                        context.configuredTables(),
                        context.values()));
    }

    /** Returns the writes that the second check accepts because of the job. */
    public List<WriteSite> fenced(CheckResult inJob) {
        return inJob.sites().stream()
                .filter(site -> site.status() == WriteSite.Status.FENCED && hasNoEpoch(site.table()))
                .toList();
    }

    /** Removes those writes from a result, because they are not proved to be fenced yet. */
    public CheckResult without(CheckResult inJob, List<WriteSite> fenced) {
        return ResultFilters.filter(inJob, finding -> true, site -> !fenced.contains(site));
    }

    public boolean hasNoEpoch(String table) {
        return TableName.parse(table)
                .flatMap(declarations::fenced)
                .filter(each -> !each.hasEpochColumn())
                .isPresent();
    }

    /** Returns a finding without a message, by which an allowed write is followed to its callers. */
    public static Finding standingFor(WriteSite site) {
        return Finding.of(
                Rule.UnfencedWrite,
                new FileRange(site.path(), site.start(), site.start()),
                Optional.of(site.table()),
                "",
                Fix.NONE);
    }
}
