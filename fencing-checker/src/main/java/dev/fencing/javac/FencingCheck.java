package dev.fencing.javac;

import com.google.common.collect.ImmutableRangeSet;
import com.google.errorprone.BugPattern.SeverityLevel;
import com.google.errorprone.ErrorProneOptions.SeverityOverride.BulkOverride;
import com.google.errorprone.ErrorProneOptions.SeverityOverride.CheckSeverity;
import com.google.errorprone.VisitorState;
import com.google.errorprone.bugpatterns.BugChecker;
import com.google.errorprone.bugpatterns.BugChecker.CompilationUnitTreeMatcher;
import com.google.errorprone.fixes.Fix;
import com.google.errorprone.fixes.SuggestedFix;
import com.google.errorprone.matchers.Description;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.tools.javac.util.JCDiagnostic.SimpleDiagnosticPosition;
import dev.fencing.finding.Edit;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix.Caller;
import dev.fencing.finding.Rule;
import dev.fencing.finding.Severity;
import dev.fencing.sqlrules.allowance.AssumptionOffer;
import dev.fencing.sqlrules.allowance.ExplainedFinding;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The Error Prone check of one rule. All checks share one analysis, and each reports its own findings. */
public abstract class FencingCheck extends BugChecker implements CompilationUnitTreeMatcher {

    /** A positional parameter. */
    private static final Pattern COUNTED = Pattern.compile("\\?|[$:]\\d");

    private final Rule rule;

    /** Creates the check of the rule that has the name of its class. */
    FencingCheck() {
        this.rule = Rule.valueOf(getClass().getSimpleName());
    }

    /** Error Prone prints this after each finding. The pages are in the plugin's jar, so it is a command. */
    @Override
    public String linkUrl() {
        return Rule.EXPLAIN + "docs/rules/" + rule.id() + ".md";
    }

    @Override
    public final Description matchCompilationUnit(CompilationUnitTree unit, VisitorState state) {
        if (isOff(state)) {
            return Description.NO_MATCH;
        }
        List<Finding> findings = Compilation.of(state).findings(unit, state);
        if (findings.isEmpty() || findings.stream().noneMatch(each -> each.rule() == rule)) {
            // Collecting suppressions scans the whole file, once for each check.
            return Description.NO_MATCH;
        }
        ImmutableRangeSet<Integer> suppressed = state.errorProneOptions().isIgnoreSuppressionAnnotations()
                ? ImmutableRangeSet.of()
                : suppressedRegions(state);
        CharSequence source = Optional.ofNullable(state.getSourceCode()).orElse("");
        // As in the plugin, a finding under @SuppressWarnings does not use up a baseline entry.
        List<Finding> own = findings.stream()
                .filter(each -> each.rule() == rule && !suppressed.contains(each.start()))
                .toList();
        Compilation.of(state)
                .baseline()
                .newFindings(
                        unit.getSourceFile().toUri(),
                        source,
                        own,
                        state.getElements(),
                        Compilation.of(state).left()::add)
                .forEach(finding -> report(finding, unit, source, state));
        return Description.NO_MATCH;
    }

    @SuppressWarnings("RestrictedApi") // Only overrideSeverity lets one check report both errors and warnings.
    private void report(Finding finding, CompilationUnitTree unit, CharSequence source, VisitorState state) {
        Compilation compilation = Compilation.of(state);
        Severity severity = compilation.severity(finding, state);
        if (severity == Severity.OFF) {
            return;
        }
        ExplainedFinding explained = compilation.explained(finding, unit);
        Description.Builder description = description(explained, compilation.fix(explained.finding(), unit), source);
        if (severity == Severity.WARNING && state.severityMap().get(rule.id()) == SeverityLevel.ERROR) {
            description.overrideSeverity(SeverityLevel.WARNING);
        }
        state.reportMatch(description.build());
    }

    /** A rule that is off unless switched on. */
    private boolean isOff(VisitorState state) {
        if (rule.defaultSeverity() != Severity.OFF) {
            return false;
        }
        try {
            // Unlike the plugin's arguments, these are also there if a tool embeds Error Prone.
            return state.errorProneOptions().severityOverrides().stream()
                    .noneMatch(each -> each.equals(BulkOverride.ALL_DISABLED_CHECKS_AS_WARNINGS)
                            || (each instanceof CheckSeverity check
                                    && check.checkName().equals(rule.id())));
        } catch (NoSuchMethodError older) {
            // Error Prone 2.42 lacks that method.
            return ConfiguredChecks.of(state).arguments().stream()
                    .noneMatch(word -> word.equals("-XepAllDisabledChecksAsWarnings")
                            || (word + ":").startsWith("-Xep:" + rule.id() + ":"));
        }
    }

    private Description.Builder description(ExplainedFinding explained, Optional<String> steps, CharSequence source) {
        Finding finding = explained.finding();
        Fix fix = edited(finding);
        boolean shown = !fix.isEmpty() && isInOneLine(finding.edits(), source);
        // Error Prone shows the edit, but not what it does to a job.
        String advice = (shown ? finding.fix().partFor(Caller.REPEATING_JOB) : steps)
                .map(remedy -> "\n  fix: " + remedy.replace("\n", "\n       "))
                .orElse("");
        return buildDescription(new SimpleDiagnosticPosition(finding.start()))
                .setMessage(AssumptionOffer.message(finding, explained.offers())
                        + finding.evidence()
                                .order()
                                .map(order -> "\n  order: " + order.describe())
                                .orElse("")
                        + advice
                        + AssumptionOffer.describe(explained.offers()).replace("\n", "\n    "))
                .addFix(fix);
    }

    /** Whether Error Prone will show all of a fix: of one that changes several lines it shows the first. */
    private static boolean isInOneLine(List<Edit> edits, CharSequence source) {
        int start = edits.stream().mapToInt(Edit::start).min().orElse(0);
        int end = edits.stream().mapToInt(Edit::end).max().orElse(0);
        return end <= source.length() && source.subSequence(start, end).chars().noneMatch(c -> c == '\n' || c == '\r');
    }

    /** Returns the suggested fix, unless it adds a positional parameter, which would shift the later ones. */
    private static Fix edited(Finding finding) {
        boolean shifts = finding.edits().stream()
                .anyMatch(edit -> COUNTED.matcher(edit.text()).find());
        if (shifts || finding.edits().isEmpty()) {
            return SuggestedFix.emptyFix();
        }
        SuggestedFix.Builder fix = SuggestedFix.builder();
        finding.edits().forEach(edit -> fix.replace(edit.start(), edit.end(), edit.text()));
        return fix.build();
    }
}
