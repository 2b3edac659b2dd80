package dev.fencing.rule.result;

import dev.fencing.rule.Causality;
import dev.fencing.rule.Finding;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the error from which a finding follows, by the {@link Causality} of each. */
public final class RootCauses {

    private final Map<Causality.Prerequisite, Finding> breaking = new HashMap<>();

    /** If several of the errors break one prerequisite, the first counts. */
    public RootCauses(List<Finding> errors) {
        errors.forEach(error ->
                Causality.of(error).breaks().forEach(prerequisite -> breaking.putIfAbsent(prerequisite, error)));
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
    public static Finding referringTo(Finding finding, String path, int line) {
        return finding.saying(
                finding.message(),
                "This follows from the finding at " + path.substring(path.lastIndexOf('/') + 1) + ":" + line
                        + ", so mend that first."
                        + finding.remedy().map(fix -> "\nIf it remains: " + fix).orElse(""));
    }

    private Optional<Finding> nearest(Finding finding) {
        return Causality.of(finding).needs().stream()
                .flatMap(prerequisite -> Stream.ofNullable(breaking.get(prerequisite)))
                .filter(each -> !each.equals(finding))
                .findFirst();
    }
}
