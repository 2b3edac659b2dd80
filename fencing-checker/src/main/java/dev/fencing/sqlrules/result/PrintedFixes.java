package dev.fencing.sqlrules.result;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.SetUpStep;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Remembers the fixes that javac or the console has printed in one run, so that each step appears once. The reports
 * keep every fix whole, because their readers see one finding at a time.
 */
public final class PrintedFixes {

    private final Map<Fix.Part, String> places = new HashMap<>();
    private final Set<SetUpStep> setUp = EnumSet.noneOf(SetUpStep.class);

    /** Returns the fix of the next finding that is printed. A later one refers to it by its line. */
    public Optional<String> next(Finding finding, long line) {
        setUp.addAll(finding.fix().setUp());
        String place = finding.path().substring(finding.path().lastIndexOf('/') + 1) + ":" + line;
        List<Fix.Part> parts = new ArrayList<>();
        for (Fix.Part part : finding.fix().parts()) {
            String earlier = part.isShared() ? places.putIfAbsent(part, place) : null;
            Fix.Part shown = earlier == null ? part : new Fix.Part(Fix.Caller.ANY, "See the fix at " + earlier + ".");
            if (!parts.contains(shown)) {
                parts.add(shown);
            }
        }
        return finding.remedy().map(whole -> new Fix(parts, List.of()).text());
    }

    /** Returns the steps of the set-up that those fixes need, for the end of the output. */
    public Optional<String> setUp() {
        return setUp.isEmpty()
                ? Optional.empty()
                : Optional.of(setUp.stream()
                        .filter(step -> setUp.stream().noneMatch(step::isCoveredBy))
                        .map(SetUpStep::text)
                        .collect(Collectors.joining(" ", "Your first @FencedJob needs a set-up. ", "")));
    }
}
