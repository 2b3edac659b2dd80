package dev.fencing.sqlrules.result;

import dev.fencing.finding.Causality;
import dev.fencing.finding.Finding;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.Rule;
import dev.fencing.finding.Severity;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Finds the error from which a finding follows, by the {@link Causality} of each. It is the last step of javac and of
 * the plugin. Only an error that the user will see can be a cause.
 */
public final class RootCauses {

    private final Map<Causality.Prerequisite, Finding> breaking = new HashMap<>();
    private final ToIntFunction<Finding> lines;

    /**
     * If several errors break one prerequisite, the first counts.
     *
     * @param open the findings that neither a suppression nor the baseline accepts
     * @param severities gives the configured severity of each
     */
    public RootCauses(List<Finding> open, Function<Finding, Severity> severities, ToIntFunction<Finding> lines) {
        this.lines = lines;
        for (Finding each : open) {
            if (severities.apply(each) == Severity.ERROR) {
                Causality.of(each).breaks().forEach(prerequisite -> breaking.putIfAbsent(prerequisite, each));
            }
        }
    }

    /**
     * Returns an error that has no cause itself. Findings that need each other have none, so that they are all shown.
     */
    public Optional<Finding> of(Finding finding) {
        Set<Finding> seen = new HashSet<>();
        Optional<Finding> root = Optional.empty();
        for (Optional<Finding> next = nearest(finding); next.isPresent(); next = nearest(next.get())) {
            if (!seen.add(next.get())) {
                return Optional.empty();
            }
            root = next;
        }
        return root;
    }

    /** Returns a finding that is shown apart from its cause, with a fix that leads there. */
    public Finding referringTo(Finding finding, Finding cause) {
        return finding.saying(
                finding.message(),
                "This follows from the finding at " + place(cause) + ", so mend that first."
                        + finding.remedy().map(fix -> "\nIf it remains: " + fix).orElse(""));
    }

    /**
     * Returns a finding that is a mistake of its own. Until the held statuses are right, its fix may test wrong ones.
     */
    public Finding alone(Finding finding) {
        Finding statuses =
                breaking.get(Causality.Kind.STATUSES.of(finding.table().orElse("")));
        boolean isOfJob = finding.rule() == Rule.UnfencedClaim || finding.rule() == Rule.UnfencedAcknowledgement;
        if (statuses == null || !isOfJob || finding.fixKind() == FixKind.DECLARE_STATUS) {
            return finding;
        }
        return finding.saying(
                finding.message(),
                "First declare the status of " + place(statuses) + " and check again, because this fix may change:\n"
                        + finding.fix().text());
    }

    private String place(Finding finding) {
        return finding.path().substring(finding.path().lastIndexOf('/') + 1) + ":" + lines.applyAsInt(finding);
    }

    private Optional<Finding> nearest(Finding finding) {
        return Causality.of(finding).needs().stream()
                .flatMap(prerequisite -> Stream.ofNullable(breaking.get(prerequisite)))
                .filter(each -> !each.equals(finding))
                .findFirst();
    }
}
