package dev.fencing.code.paths;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.execution.BeanMethods;
import dev.fencing.code.execution.DeclaredTransactions;
import dev.fencing.code.execution.Links;
import dev.fencing.code.execution.TemplateSettings;
import dev.fencing.code.execution.TransactionalAnnotation;
import dev.fencing.code.library.Match;
import dev.fencing.code.library.SpringTransactions;
import dev.fencing.code.library.Transactions;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out whether code runs in a transaction that is not on the default factory. */
record TransactionManagers(CallGraph graph, BeanMethods beans) {

    /** The nearest transactions above a member decide. If they differ, the sources do not settle it. */
    Match isOtherUsed(Member member) {
        Links links = Links.of(graph);
        return links.above(Stream.of(member), each -> declared(each).isEmpty()).stream()
                // A lambda may run in the transaction of the helper that gets it.
                .flatMap(each -> Stream.concat(
                        Stream.of(each),
                        links.from(each).stream()
                                .filter(link -> link.call().arguments().stream().anyMatch(Trees::isFunction))
                                .map(Links.Link::callee)))
                .flatMap(this::begunIn)
                .reduce(Match::either)
                .orElseGet(this::isDefaultOther);
    }

    private Optional<TransactionalAnnotation> declared(Member member) {
        return new DeclaredTransactions(graph).writable(member);
    }

    private Stream<Match> begunIn(Member member) {
        TypedBody body = graph.body(member);
        return Stream.concat(
                declared(member).map(each -> isOther(member, each)).stream(),
                body.syntax().calls().stream().flatMap(call -> begunBy(body, call)));
    }

    private Match isOther(Member member, TransactionalAnnotation annotation) {
        Optional<String> named = annotation.manager(graph.module(), member.in());
        if (named.isEmpty()) {
            return Match.MAYBE;
        }
        // A qualifier on the class selects the manager of that name, if there is one.
        String name = named.filter(each -> !each.isEmpty())
                .or(() -> beans.qualifier(member.in(), member.in().type().annotations())
                        .filter(each -> managers().anyMatch(manager -> beans.hasName(manager, each))))
                .orElse(SpringTransactions.DEFAULT_MANAGER);
        boolean isDefault = name.equals(SpringTransactions.DEFAULT_MANAGER)
                || managers().anyMatch(each -> beans.isPrimary(each) && beans.hasName(each, name));
        return isDefault ? isDefaultOther() : Match.ALWAYS;
    }

    private Stream<Match> begunBy(TypedBody body, Expression.Call call) {
        String owner = body.owner(call);
        Mention receiver = new Mention(body.member(), body.receiver(call));
        if (!Transactions.bindsToThread(owner, call.name())) {
            return SpringTransactions.isManager(owner) ? Stream.of(isOnOtherPool(receiver)) : Stream.empty();
        }
        TemplateSettings.Settings template = TemplateSettings.of(graph).of(body.member(), receiver.at());
        if (!template.isTraced()) {
            return Stream.of(Match.MAYBE);
        }
        return template.managers().isEmpty()
                ? Stream.of(isDefaultOther())
                : template.managers().stream().map(this::isOnOtherPool);
    }

    private Match isDefaultOther() {
        return managers()
                .filter(each -> beans.isPrimary(each) || beans.hasName(each, SpringTransactions.DEFAULT_MANAGER))
                .flatMap(graph::results)
                .map(this::isOnOtherPool)
                .reduce(Match::either)
                .orElse(Match.NEVER);
    }

    private Match isOnOtherPool(Mention manager) {
        Optional<List<Mention>> origins = PoolTracer.of(graph).origins(manager);
        if (origins.isEmpty()) {
            return Match.ALWAYS;
        }
        boolean spansPools = origins.get().stream()
                .map(each -> graph.body(each.member()).type(each.at()).name())
                .anyMatch(SpringTransactions::spansPools);
        return spansPools ? Match.MAYBE : Match.NEVER;
    }

    private Stream<Member> managers() {
        return beans.all().stream()
                .filter(each -> SpringTransactions.isManager(each.method().result()));
    }
}
