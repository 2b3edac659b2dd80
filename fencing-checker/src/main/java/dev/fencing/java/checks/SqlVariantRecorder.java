package dev.fencing.java.checks;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.FaultKind;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Notation;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.checks.entities.JobFence;
import dev.fencing.java.checks.sql.ComputedNames;
import dev.fencing.java.checks.sql.JobSqlCheck;
import dev.fencing.java.checks.sql.MissingConstants;
import dev.fencing.java.flow.models.mybatis.MapperScripts;
import dev.fencing.java.flow.state.AllowanceAnnotation;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.sqlrules.message.Messages;
import dev.fencing.sqlrules.result.ResultMerger;
import dev.fencing.sqlrules.result.UnprovedWrites;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks one possible value of a SQL string, and records its findings and writes with their allowances. */
final class SqlVariantRecorder {
    private final ProgramContext program;
    private final SourceFile file;
    private final FileFindings inFile;
    private final JobFence jobFence;
    private final JobSqlCheck threadSql;
    private final MissingConstants missingConstants;

    SqlVariantRecorder(ProgramContext program, FileContext context, JobSqlCheck threadSql) {
        this.program = program;
        this.file = context.file();
        this.inFile = context.findings();
        this.jobFence = context.jobFence();
        this.threadSql = threadSql;
        this.missingConstants = new MissingConstants(file);
    }

    /**
     * Checks one SQL string and returns whether it is accepted.
     *
     * @param knownTableOnly whether an unknown table has already been reported in the callee
     */
    boolean check(MethodState body, SqlUse use, Alternative text, boolean knownTableOnly, ComputedNames names) {
        Optional<List<Alternative>> variants = MapperScripts.of(text, use.language());
        if (variants.isEmpty()) {
            return malformed(use, text);
        }
        Notation notation = MapperScripts.notation(text, use.language());
        List<CheckResult> results = variants.get().stream()
                .map(variant -> threadSql.check(body, use, variant, notation, knownTableOnly))
                .toList();
        CheckResult merged = MapperScripts.merged(text, results);
        CheckResult found = merged.findings().stream().anyMatch(Messages::isIncomplete) && use.hasSeveralValues()
                ? ResultMerger.withoutIncomplete(merged)
                : merged;
        if (use.generated().isEmpty()
                && !found.findings().isEmpty()
                && found.findings().stream().allMatch(each -> each.rule() == Rule.UnverifiableWrite)
                && (jobFence.isFencedForAnyTable(use, text.atUse().text()) || names.areOtherTables(use))) {
            found.findings().forEach(finding -> inFile.addRuledOut(body.place(), text.constants(), finding));
            return false;
        }
        Map<String, AllowanceAnnotation> allowed = new HashMap<>();
        for (Finding finding : found.findings()) {
            missingConstants
                    .report(finding, use, text)
                    .map(reported -> withSeverity(reported, body, use))
                    .flatMap(reported -> inFile.add(body.place(), use, text.constants(), reported))
                    .ifPresent(allowance -> allowed.put(finding.table().orElse(""), allowance));
        }
        for (WriteSite each : found.sites()) {
            WriteSite site = Optional.ofNullable(allowed.get(each.table()))
                    .filter(allowance -> each.status() == WriteSite.Status.VIOLATING)
                    .map(allowance -> each.allowed(allowance.reason()))
                    .orElse(each);
            inFile.add(site);
        }
        return UnprovedWrites.countMatters(found);
    }

    /** Reports SQL that is executed but unknown, unless the callers pass it and are checked instead. */
    void reportUnknown(MethodState body, SqlUse use, Alternative text) {
        boolean given = !text.parameters().isEmpty() && body.place().given().containsAll(text.parameters());
        if (use.isRun() && !given) {
            Finding unknown = new Problem(
                            Rule.UnverifiableSql,
                            use.at(),
                            "The SQL executed here is unknown, so it may write a fenced table.",
                            text.parameters().isEmpty()
                                    ? "Build the SQL from constants in this method, where no other code can change it."
                                    : "Annotate the parameter that has the SQL with @ExecutesSql, so that the callers are checked.")
                    .in(file);
            inFile.put(withSeverity(unknown, body, use));
        }
    }

    /** Unknown SQL is an error where a job without a lease executes it as an update, because nothing fences that. */
    private Finding withSeverity(Finding finding, MethodState body, SqlUse use) {
        return finding.rule() == Rule.UnverifiableSql && isUpdate(body, use) && jobFence.runsWithoutLease(use)
                ? finding.ofKind(FaultKind.SEVERE).adding("A job without a lease runs it.")
                : finding;
    }

    private static boolean isUpdate(MethodState body, SqlUse use) {
        return use.is(SqlUse.Trait.SCRIPT)
                || body.callsInOrder().stream()
                        .flatMap(call -> outcomes(body, call, use))
                        .anyMatch(outcome -> outcome != Operation.Outcome.ROWS);
    }

    private static Stream<Operation.Outcome> outcomes(MethodState body, Expression call, SqlUse use) {
        // A reference such as jdbc::update records no execution, because its result is out of sight.
        if (call instanceof Expression.Reference && call.span().equals(use.at())) {
            return body.site(call).stream()
                    .flatMap(site -> site.operations().stream())
                    .flatMap(each -> each instanceof Operation.Runs runs ? Stream.of(runs.outcome()) : Stream.empty());
        }
        return body.executedBy(call).stream()
                .filter(each -> each.use().equals(use))
                .map(each -> each.outcome());
    }

    /** Reports a script that cannot be parsed. */
    private boolean malformed(SqlUse use, Alternative text) {
        if (!program.mentionsTable(text.atUse().text())) {
            return true;
        }
        inFile.put(new Problem(
                        Rule.UnparsableSql,
                        use.at(),
                        "This <script> names a protected table but is not well-formed XML.",
                        "Close each element, and write &lt; and &amp; for < and & outside of <![CDATA[ ]]>.")
                .in(file));
        return false;
    }
}
