package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.CallTargets;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Expression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the calls whose paths are too many to follow. If no type tells the implementations of a method apart, each of
 * its calls has a path to each that writes. Past the limit, none of those calls is followed, and each is an error.
 */
public final class WideCalls {
    private static final int MAX_PAIRS = 1_000_000;

    /** Names that limit in a message. */
    public static final String LIMIT = String.format(Locale.ROOT, "the limit of %,d pairs", MAX_PAIRS);

    private final Map<Member, List<Expression.Call>> byCaller = new HashMap<>();

    /** Only the calls in checked members are left out, because nothing would be reported for the others. */
    WideCalls(CallGraph graph, Set<Member> reachingWrites, Predicate<Member> isChecked) {
        Map<CallTargets, List<CallGraph.Site>> calls = new HashMap<>();
        for (Member member : reachingWrites.stream().filter(isChecked).toList()) {
            TypedBody body = graph.body(member);
            for (Expression.Call call : body.syntax().calls()) {
                Links.of(graph)
                        .calleesOf(body, call)
                        .forEach(callees -> calls.computeIfAbsent(callees, key -> new ArrayList<>())
                                .add(new CallGraph.Site(member, call)));
            }
        }
        calls.forEach((callees, sites) -> {
            if (sites.size() * callees.stream().filter(reachingWrites::contains).count() > MAX_PAIRS) {
                sites.forEach(site -> byCaller.computeIfAbsent(site.caller(), key -> new ArrayList<>())
                        .add(site.call()));
            }
        });
    }

    List<Expression.Call> in(Member member) {
        return byCaller.getOrDefault(member, List.of());
    }
}
