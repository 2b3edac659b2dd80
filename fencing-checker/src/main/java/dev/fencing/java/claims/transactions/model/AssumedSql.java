package dev.fencing.java.claims.transactions.model;

import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.assumptions.Doubt;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.syntax.tree.Expression;
import java.util.Set;

/**
 * Says what the user assumes about a statement that is only a possible claim check. It must still be given a claim's
 * epoch.
 */
public record AssumedSql(TransactionModel model) {

    /**
     * Takes the call that sends it, or the method for which a library does. Returns nothing if no assumption can help.
     */
    public Set<Doubt> doubtsAbout(Position statement) {
        Member member = statement.member();
        TypedBody body = model.graph().body(member);
        boolean isGivenEpoch = member.hasBody()
                ? body.syntax().calls().stream()
                        .filter(call -> call.span().start() == statement.span().start()
                                || body.operations(call).stream().anyMatch(Operation.Binds.class::isInstance))
                        .anyMatch(call -> passesEpoch(member, call))
                : model.links().to(member).stream().allMatch(link -> passesEpoch(link.caller(), link.call()));
        return isGivenEpoch ? Set.of(doubtAbout(statement)) : Set.of();
    }

    public static Doubt doubtAbout(Position statement) {
        return new Doubt(
                Premise.SQL_CHECKS_CLAIM,
                statement.member(),
                statement.span(),
                "the statement locks the job's row, and finds and changes nothing unless that has the claim's key and epoch");
    }

    private boolean passesEpoch(Member member, Expression.Call call) {
        return call.arguments().stream().anyMatch(each -> UntracedEpoch.mayBeIn(new Mention(member, each), model));
    }
}
