package dev.fencing.run.check.find;

import dev.fencing.finding.FenceChoice;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Severity;
import dev.fencing.java.claims.AssumptionTrial;
import dev.fencing.report.Report;
import dev.fencing.report.ReportedFinding;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.sqlrules.allowance.ExplainedFinding;
import dev.fencing.sqlrules.context.ProtocolCollector;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Keeps the programs with errors that an assumption may settle, and checks one again only if the baseline leaves such
 * an error. It also applies the {@link FenceChoice} and the {@link DoneSetUp}.
 */
public final class AssumptionSearch {

    private final Map<Finding, Supplier<Optional<Function<Finding, ExplainedFinding>>>> trials = new HashMap<>();
    private final Map<ProgramCheck, Optional<Function<Finding, ExplainedFinding>>> done = new HashMap<>();
    private final FenceChoice fences = new FenceChoice();
    private final DoneSetUp setUp = new DoneSetUp();
    private boolean hasStoppedTrial;

    /** Returns whether the program must stay open. */
    public boolean add(
            ProgramCheck check, Map<LoadedModule, ProgramCheck.Found> found, Optional<ProtocolCollector> shared) {
        check.offerFences(fences);
        found.keySet().forEach(setUp::add);
        found.values().forEach(each -> fences.keepPredicates(each.result().sites()));
        List<Finding> all = ProgramCheck.findings(found);
        List<Finding> open = all.stream()
                .filter(each -> check.hasClaimTable() && AssumptionTrial.mayExplain(each))
                .toList();
        open.forEach(each -> trials.put(each, () -> done.computeIfAbsent(check, key -> check.trial(all, shared))));
        return !open.isEmpty();
    }

    /** Returns the report of a module with its findings explained. {@code report} applies that change to them. */
    public Report explained(Function<UnaryOperator<ReportedFinding>, Report> report) {
        hasStoppedTrial = false;
        Report result = report.apply(this::explained);
        return hasStoppedTrial ? result.withNote(AssumptionTrial.STOPPED) : result;
    }

    private ReportedFinding explained(ReportedFinding reported) {
        ReportedFinding tried = withAssumptions(reported);
        return tried.explained(setUp.removeFrom(fences.apply(tried.finding())), tried.offers());
    }

    private ReportedFinding withAssumptions(ReportedFinding reported) {
        Supplier<Optional<Function<Finding, ExplainedFinding>>> trial =
                trials.get(reported.fingerprint().finding());
        if (trial == null || reported.severity() != Severity.ERROR) {
            return reported;
        }
        Optional<Function<Finding, ExplainedFinding>> explanation = trial.get();
        if (explanation.isEmpty()) {
            hasStoppedTrial = true;
            return reported;
        }
        ExplainedFinding result = explanation.get().apply(reported.finding());
        return reported.explained(result.finding(), result.offers());
    }
}
