package dev.fencing.java.checks;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.CodeSummary;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.java.checks.epochs.EpochOrigins;
import dev.fencing.java.checks.jobs.JobStartCheck;
import dev.fencing.java.checks.paths.PathCheck;
import dev.fencing.java.jobs.paths.CodeSummaryBuilder;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.reporting.earlier.EarlierPlaces;
import dev.fencing.java.reporting.earlier.EarlierWrappers;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sqlrules.result.ResultFilters;
import java.util.Optional;

/**
 * Adds what reports and baselines need to know about a finished finding: its code, its jobs and the origin of its
 * epoch.
 */
public record FindingDetails(
        ProgramContext program, EvaluatedFiles files, PathCheck pathCheck, JobStartCheck jobStarts) {

    public CheckResult addTo(CheckResult result, SourceFile file) {
        EpochOrigins origins = new EpochOrigins(program.module(), file);
        return ResultFilters.map(
                CodeSummaryBuilder.of(program.orm().graph()).addTo(result, file),
                each -> withJobs(withEarlier(withLimit(origins.addTo(each), file), file), file));
    }

    /** The rules for claim tables learn only that a proof has failed, and not why. */
    private Finding withLimit(Finding finding, SourceFile file) {
        if (finding.rule() != Rule.UnfencedAcknowledgement && finding.rule() != Rule.UnfencedClaim) {
            return finding;
        }
        return files.codeAt(finding, file)
                .flatMap(code -> program.claims().limitIn(code.member()))
                .map(finding::adding)
                .orElse(finding);
    }

    /** Adds what a stored baseline may have recorded in the place of a finding. */
    private Finding withEarlier(Finding finding, SourceFile file) {
        if (program.declarations().claims().isEmpty() && !EarlierPlaces.hasMoved(finding)) {
            return finding;
        }
        return files.codeAt(finding, file)
                .map(code -> EarlierPlaces.withJobs(
                        new EarlierWrappers(program.module()).addTo(finding, code.member(), program.summaries()),
                        table -> pathCheck.jobs(code, table)))
                .orElse(finding);
    }

    /** Adds the jobs that a finding concerns, unless it has paths that show them. */
    private Finding withJobs(Finding finding, SourceFile file) {
        if (finding.evidence().paths().isPresent() || finding.identity().code().isEmpty()) {
            return finding;
        }
        Optional<Mention> code = files.codeAt(finding, file);
        if (code.isEmpty()) {
            return finding;
        }
        Member member = code.get().member();
        CodeSummary summary =
                finding.identity().code().orElseThrow().calling(jobStarts.bypassedAt(member, finding.start()));
        // A baseline accepts a finding about a table or an epoch only for the jobs that run its code today.
        Optional<String> table = finding.table();
        if (table.isEmpty() && finding.rule() == Rule.EpochNotFromClaim) {
            table = Optional.of("");
        }
        if (table.isEmpty()
                || (member.field().isPresent() && finding.identity().statement().isEmpty())) {
            return finding.in(summary);
        }
        return finding.in(summary.runBy(pathCheck.jobs(code.get(), table.get())));
    }
}
