package dev.fencing.code.paths;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.execution.DeclaredTransactions;
import dev.fencing.code.execution.Links;
import dev.fencing.code.library.SpringTransactions;
import dev.fencing.code.library.Transactions;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.tree.Expression;
import java.util.stream.Stream;

/** Finds out whether code may run in a transaction that is not on the default factory. */
record TransactionManagers(CallGraph graph, BeanMethods beans) {

    boolean mayUseOther(Member member) {
        return isDefaultOnOtherPool()
                || Links.of(graph).above(Stream.of(member)).stream()
                        .map(graph::body)
                        .anyMatch(body -> namesOther(body.member())
                                || body.syntax().calls().stream().anyMatch(call -> beginsOther(body, call)));
    }

    private boolean isDefaultOnOtherPool() {
        return beans.all().stream()
                .filter(each -> SpringTransactions.isManager(each.method().result()))
                .filter(each -> beans.isPrimary(each) || beans.hasName(each, SpringTransactions.DEFAULT_MANAGER))
                .flatMap(graph::results)
                .anyMatch(each -> PoolTracer.of(graph).origins(each).isEmpty());
    }

    private boolean namesOther(Member member) {
        return new DeclaredTransactions(graph)
                .of(member)
                .filter(each -> !each.isReadOnly())
                .filter(each -> each.manager(graph.module(), member.in())
                        .filter(this::isDefault)
                        .isEmpty())
                .isPresent();
    }

    private boolean isDefault(String manager) {
        return manager.isEmpty()
                || manager.equals(SpringTransactions.DEFAULT_MANAGER)
                || beans.all().stream().anyMatch(each -> beans.isPrimary(each) && beans.hasName(each, manager));
    }

    /** Only Boot's own template is known to have the default manager. */
    private boolean beginsOther(TypedBody body, Expression.Call call) {
        String owner = body.owner(call);
        if (!Transactions.bindsToThread(owner, call.name())) {
            return SpringTransactions.isManager(owner);
        }
        return PoolTracer.of(graph)
                .origins(new Mention(body.member(), body.receiver(call)))
                .map(origins -> origins.stream().anyMatch(each -> each.at() instanceof Expression.New))
                .orElse(true);
    }
}
