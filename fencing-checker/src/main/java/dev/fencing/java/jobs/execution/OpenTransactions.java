package dev.fencing.java.jobs.execution;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.libraries.TransactionApis;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.syntax.tree.Expression;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells from annotations and templates whether a transaction, and so a persistence context, is open around some code.
 */
public record OpenTransactions(CallGraph graph) {

    /** Whether two expressions of a member always run in one transaction. */
    public boolean isShared(Member member, Expression one, Expression other) {
        return templates(member, one)
                        .findFirst()
                        .map(callback -> callback.span().contains(other.span()))
                        .orElse(false)
                || isAlwaysOpen(member);
    }

    /**
     * Whether some code may run in a transaction that flushes. A read-only method that joins such a one flushes too.
     */
    public boolean mayFlush(Member member, Expression code) {
        Worklist<Mention> places = Worklist.byIdentity(new Mention(member, code), Mention::at);
        for (Mention place : places) {
            if (templates(place.member(), place.at()).findAny().isPresent()
                    || new DeclaredTransactions(graph).writable(place.member()).isPresent()
                    || graph.body(place.member()).syntax().calls().stream()
                            .anyMatch(call -> call.name().equals("commit"))) {
                return true;
            } else if (joinsCaller(place.member())) {
                graph.callers(place.member()).forEach(site -> places.add(new Mention(site.caller(), site.call())));
            }
        }
        return false;
    }

    /** Whether a method runs in the transaction of its caller, if that has one. */
    public boolean joinsCaller(Member member) {
        return Placements.of(graph).of(member).contains(Placements.Placement.INLINE);
    }

    private boolean isAlwaysOpen(Member member) {
        Worklist<Member> pending = Worklist.of(List.of(member));
        for (Member next : pending) {
            if (new DeclaredTransactions(graph).opens(next)) {
                continue;
            } else if (!joinsCaller(next) || graph.callers(next).isEmpty()) {
                return false;
            }
            graph.callers(next).stream()
                    .filter(site ->
                            templates(site.caller(), site.call()).findAny().isEmpty())
                    .forEach(site -> pending.add(site.caller()));
        }
        return true;
    }

    private Stream<Expression> templates(Member member, Expression code) {
        TypedBody body = graph.body(member);
        return body.syntax()
                .enclosingClosures(code)
                .filter(closure -> body.syntax()
                        .consumer(closure)
                        .filter(call -> TransactionApis.bindsToThread(body.owner(call), call.name())
                                || TransactionApis.passesHandle(call.name()))
                        .isPresent());
    }
}
