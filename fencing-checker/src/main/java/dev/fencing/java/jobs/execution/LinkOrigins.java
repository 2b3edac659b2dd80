package dev.fencing.java.jobs.execution;

import dev.fencing.java.jobs.execution.Links.Link;
import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.program.calls.ArgumentIndex;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.ReceiverTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.tree.Expression;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Where some {@linkplain Link edges} to a member begin. The implementations of a method share one object for the calls
 * that may reach each of them, so an analysis that visits it once need not visit every pair of a call and a callee.
 */
public final class LinkOrigins {

    /**
     * An edge without its callee.
     *
     * @param order the position of its call among those of the same name
     * @param receiver the type whose arguments may rule out a callee
     */
    public record Origin(
            Member caller,
            Expression.Call call,
            Set<Placement> places,
            boolean certain,
            int order,
            StaticType receiver) {

        Link to(Member callee) {
            return new Link(caller, call, callee, places, certain);
        }
    }

    private final List<Origin> all;
    private @Nullable ArgumentIndex<Origin> byArguments;

    /** There is at least one, and their receivers differ only in their type arguments. */
    LinkOrigins(List<Origin> all) {
        this.all = all;
    }

    static LinkOrigins of(List<Link> links) {
        return new LinkOrigins(links.stream()
                .map(link -> new Origin(link.caller(), link.call(), link.places(), link.certain(), 0, StaticType.ANY))
                .toList());
    }

    public List<Origin> all() {
        return all;
    }

    /** Leaves out calls whose type arguments rule out a callee, though not always all of them. */
    List<Origin> candidates(CallGraph graph, Member callee) {
        if (all.size() == 1) {
            return all;
        }
        if (byArguments == null) {
            byArguments =
                    new ArgumentIndex<>(graph, all, each -> each.receiver().arguments());
        }
        return byArguments.candidates(new ReceiverTypes(graph)
                .implemented(callee.className(), all.get(0).receiver().name()));
    }
}
