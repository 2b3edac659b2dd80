package dev.fencing.java.claims;

import dev.fencing.finding.Finding;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.Rule;
import dev.fencing.finding.Severity;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.claims.fixes.AssumptionFixes;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.paths.CodeSummaryBuilder;
import dev.fencing.java.program.assumptions.Assumptions;
import dev.fencing.java.program.assumptions.Doubt;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.reporting.file.Suppressions;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sqlrules.allowance.AssumptionOffer;
import dev.fencing.sqlrules.allowance.ExplainedFinding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains errors by a second check in which every premise was granted. An error that has gone there gets the
 * assumptions on which its code relied. One that has stayed, or has given way to another, gets the step that is still
 * missing.
 *
 * <p>The second check has a budget of its own, so that it adds little to the time of a large first check.
 */
public final class AssumptionTrial {
    private static final long MAX_STEPS = 8_000_000;

    /** Tells the user that the second check has exhausted its budget. */
    public static final String STOPPED = String.format(
            Locale.ROOT,
            "The search for assumptions stopped at its limit of %,d steps, so none is offered for these errors.",
            MAX_STEPS);

    private static final Set<Rule> OF_PROOFS =
            Set.of(Rule.UnfencedWrite, Rule.UnfencedClaim, Rule.UnfencedAcknowledgement);
    private static final Set<Rule> OF_CALLS =
            Set.of(Rule.EpochNotFromClaim, Rule.FencedResultIgnored, Rule.FencedOutSwallowed);

    private final CallGraph graph;
    private final Assumptions assumptions;
    private final ToIntBiFunction<String, Integer> lines;
    private final Map<Place, Finding> remaining = new LinkedHashMap<>();
    private final Map<Place, Finding> original = new HashMap<>();
    private final List<Finding> appeared;
    private final Map<Place, Set<Doubt>> needed = new HashMap<>();

    /**
     * Runs the second check, and compares the findings of the two. Returns nothing past the budget.
     *
     * @param lines gives the line of an offset in the analysed text of a file
     */
    public static Optional<AssumptionTrial> run(
            ProgramIndex module,
            List<Finding> before,
            Supplier<List<Finding>> check,
            ToIntBiFunction<String, Integer> lines) {
        return Budget.inTotal(MAX_STEPS, check).map(after -> new AssumptionTrial(module, before, after, lines));
    }

    private AssumptionTrial(
            ProgramIndex module, List<Finding> before, List<Finding> after, ToIntBiFunction<String, Integer> lines) {
        this.graph = CallGraph.of(module);
        this.assumptions = Assumptions.of(module);
        this.lines = lines;
        after.forEach(each -> remaining.putIfAbsent(placeOf(each), each));
        before.forEach(each -> original.putIfAbsent(placeOf(each), each));
        this.appeared = after.stream()
                .filter(each -> each.defaultSeverity() == Severity.ERROR && !original.containsKey(placeOf(each)))
                .toList();
        List<Finding> settled = before.stream()
                .filter(each -> mayExplain(each) && !remaining.containsKey(placeOf(each)))
                .toList();
        List<Assumptions.Reliance> hidden = assumptions.reliances().stream()
                .filter(each ->
                        OF_CALLS.contains(each.rule()) && before.stream().noneMatch(finding -> isAbout(each, finding)))
                .toList();
        settled.forEach(each -> needed.put(placeOf(each), neededBy(each, hidden)));
        // The others only followed from these, as when a reaper could not rely on an unproved statement.
        Set<Doubt> all = needed.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        needed.replaceAll((place, own) -> own.isEmpty() ? all : own);
    }

    /** Whether an assumption can have a part in a finding of this rule. */
    public static boolean mayExplain(Finding finding) {
        return finding.fixKind() != FixKind.GET_CLAIM
                && (OF_PROOFS.contains(finding.rule()) || OF_CALLS.contains(finding.rule()));
    }

    /**
     * Returns the members whose paths the second check must cover; empty if no call graph leads to some finding's code.
     */
    public static Optional<List<Member>> membersAtFault(ProgramIndex module, List<Finding> findings) {
        CallGraph graph = CallGraph.of(module);
        List<Member> all = new ArrayList<>();
        for (Finding finding : findings) {
            if (mayExplain(finding)) {
                List<Member> own = membersOf(finding, graph);
                // A statement in a mapper file or a constant is judged where it runs.
                if (own.isEmpty() || own.stream().anyMatch(each -> each.field().isPresent())) {
                    return Optional.empty();
                }
                all.addAll(own);
                // The finding of a path names only the members that write. If its own file were skipped, it would look
                // settled.
                if (finding.identity().code().isEmpty()) {
                    module.files().stream()
                            .filter(file -> file.path().equals(finding.path()))
                            .forEach(file -> all.addAll(graph.members(file)));
                }
            }
        }
        return Optional.of(all);
    }

    public ExplainedFinding explain(Finding finding) {
        Finding same = remaining.get(placeOf(finding));
        Set<Doubt> doubts = needed.getOrDefault(placeOf(finding), Set.of());
        if (!mayExplain(finding)) {
            return new ExplainedFinding(finding, List.of());
        } else if (same != null) {
            // If the second check has nothing else to say, the finding keeps its edits and the baseline's remarks.
            boolean isUnchanged =
                    original.getOrDefault(placeOf(finding), finding).message().equals(same.message());
            return new ExplainedFinding(
                    isUnchanged
                            ? finding
                            : finding.saying(same.message(), same.fix().text()).fixedBy(finding.fixKind()),
                    List.of());
        }
        Optional<String> rewrite = AssumptionFixes.of(finding, doubts, membersOf(finding, graph), graph);
        for (Finding other : appeared) {
            if (areRelated(membersOf(finding, graph), membersOf(other, graph))) {
                String place = membersOf(other, graph).stream()
                        .map(Member::sourceName)
                        .findFirst()
                        .orElse(other.path());
                // The other step alone would bring this error back.
                Optional<String> own = finding.fixKind() == FixKind.MARK_EPOCH ? finding.remedy() : rewrite;
                return new ExplainedFinding(
                        finding.saying(
                                "A step is missing in " + place + ": " + other.message(),
                                other.remedy().orElse("")
                                        + own.map(fix -> "\nChange this code too.  " + fix)
                                                .orElse("")),
                        List.of());
            }
        }
        List<AssumptionOffer> offers = doubts.stream()
                .map(each -> new AssumptionOffer(
                        each.premise().name(),
                        each.member().in().file().path(),
                        lines.applyAsInt(each.member().in().file().path(), startOf(each)),
                        each.fact(),
                        adviceFor(each.member())))
                .distinct()
                .sorted(Comparator.comparing(AssumptionOffer::path)
                        .thenComparingInt(AssumptionOffer::line)
                        .thenComparing(AssumptionOffer::fact))
                .toList();
        return new ExplainedFinding(
                rewrite.map(fix -> finding.saying(finding.message(), fix)).orElse(finding), offers);
    }

    /**
     * {@code hidden} has the calls that the first check did not judge, because it had rejected their statements or
     * epochs.
     */
    private Set<Doubt> neededBy(Finding finding, List<Assumptions.Reliance> hidden) {
        List<Member> members = membersOf(finding, graph);
        return Stream.concat(
                        assumptions.reliances().stream().filter(each -> isAbout(each, finding)),
                        hidden.stream()
                                .filter(each ->
                                        (OF_PROOFS.contains(finding.rule()) || finding.rule() == Rule.EpochNotFromClaim)
                                                && areRelated(members, List.of(each.member()))
                                                && !Suppressions.cover(graph.annotations(each.member()), each.rule())))
                .flatMap(each -> each.doubts().stream())
                .filter(each -> assumptions.find(each.premise(), each.member()).isEmpty())
                .collect(Collectors.toSet());
    }

    /** A finding without a member is in a mapper file, whose methods have no body. */
    private boolean isAbout(Assumptions.Reliance reliance, Finding finding) {
        if (reliance.rule() != (finding.rule() == Rule.UnfencedClaim ? Rule.UnfencedAcknowledgement : finding.rule())) {
            return false;
        }
        List<Member> members = membersOf(finding, graph);
        return members.isEmpty()
                ? !reliance.member().hasBody()
                : members.contains(reliance.member())
                        // A constant's statement is reported at the constant, and judged where it runs.
                        || members.stream()
                                .anyMatch(each -> each.field().isPresent()
                                        && each.in().isSame(reliance.member().in()));
    }

    private boolean areRelated(List<Member> one, List<Member> other) {
        Links links = Links.of(graph);
        return one.isEmpty()
                || other.isEmpty()
                || !Collections.disjoint(links.above(one.stream()), links.above(other.stream()));
    }

    /**
     * Returns the members with a finding's code or its writes. Names identify them, because Kotlin's findings have been
     * moved.
     */
    private static List<Member> membersOf(Finding finding, CallGraph graph) {
        return Stream.concat(
                        Stream.of(finding),
                        finding.evidence().paths().stream()
                                .flatMap(each -> each.writes().stream())
                                .map(each -> each.write().at()))
                .flatMap(at -> at.identity().code().stream()
                        .flatMap(code -> graph.module().files().stream()
                                .filter(file -> file.path().equals(at.path()))
                                .flatMap(file -> graph.members(file).stream())
                                .filter(each -> CodeSummaryBuilder.name(each).equals(code.member()))))
                .toList();
    }

    /** The annotation cannot be repeated, so it names every premise that any finding needs in the method. */
    private String adviceFor(Member member) {
        List<String> premises = needed.values().stream()
                .flatMap(Set::stream)
                .filter(each -> each.member().equals(member))
                .map(Doubt::premise)
                .distinct()
                .sorted()
                .map(each -> "Premise." + each)
                .toList();
        String list = String.join(", ", premises);
        if (Trees.hasAnnotation(member.method().annotations(), "FencingAssumption")) {
            return "Then add " + list + " to the @FencingAssumption of " + member.sourceName() + ".";
        }
        String array = member.in().file().isKotlin() ? "[" + list + "]" : premises.size() > 1 ? "{" + list + "}" : list;
        return "Then annotate " + (member.isConstructor() ? member.in().type().name() : member.sourceName())
                + " with @FencingAssumption(premises = " + array + ", reason = \"…\").";
    }

    private record Place(Rule rule, String path, int start, Optional<String> table) {}

    private static Place placeOf(Finding finding) {
        return new Place(finding.rule(), finding.path(), finding.start(), finding.table());
    }

    /** A doubt about a whole method is shown at its body, because it may begin with annotations. */
    private static int startOf(Doubt doubt) {
        return Math.max(
                doubt.at().start(),
                doubt.member().method().body().map(each -> each.span().start()).orElse(0));
    }
}
