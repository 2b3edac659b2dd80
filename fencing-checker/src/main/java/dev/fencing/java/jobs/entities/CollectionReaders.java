package dev.fencing.java.jobs.entities;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Statement;
import java.util.List;

/** Proves that the methods to which a collection is passed add nothing to it. */
record CollectionReaders(CallGraph graph) {

    /** Whether the callees of an argument only iterate over it, or pass it to others that do. */
    boolean onlyRead(Mention argument) {
        Worklist<Mention> pending = Worklist.byIdentity(argument, Mention::at);
        for (Mention use : pending) {
            TypedBody body = graph.body(use.member());
            Expression.Call call = body.syntax().consumer(use.at()).orElse(null);
            if (call == null || body.targets(call).stream().allMatch(each -> !each.hasBody())) {
                return false;
            }
            int position = BodySyntax.position(call.arguments(), use.at());
            for (Member callee : body.targets(call)) {
                List<Parameter> parameters = callee.method().parameters();
                if (position >= parameters.size()
                        || !body.type(use.at()).isContainer()
                        || parameters.get(position).many()) {
                    return false;
                }
                BodySyntax syntax = graph.body(callee).syntax();
                syntax.uses(parameters.get(position)).stream()
                        .filter(each -> !isRead(syntax, each))
                        .forEach(each -> pending.add(new Mention(callee, each)));
            }
        }
        return true;
    }

    private static boolean isRead(BodySyntax syntax, Expression use) {
        Object parent = syntax.container(use).orElse(use);
        return parent instanceof Statement.Loop
                || (parent instanceof Expression.Operation test
                        && !test.operator().equals("instanceof"))
                || (parent instanceof Expression.Call call
                        && syntax.consumer(use).isEmpty()
                        && !Containers.mutates(call.name())
                        && !Containers.returnsView(call.name()));
    }
}
