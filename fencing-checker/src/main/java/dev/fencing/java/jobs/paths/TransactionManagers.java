package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.execution.BeanMethods;
import dev.fencing.java.jobs.execution.DeclaredTransactions;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.TemplateSettings;
import dev.fencing.java.jobs.execution.TransactionalAnnotation;
import dev.fencing.java.libraries.SpringTransactions;
import dev.fencing.java.libraries.TransactionApis;
import dev.fencing.java.libraries.UncertainMatch;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out whether code runs in a transaction that is not on the default factory. */
record TransactionManagers(CallGraph graph, BeanMethods beans) {

    /** The nearest transactions above a member decide. If they differ, the sources do not settle it. */
    UncertainMatch isOtherUsed(Member member) {
        Links links = Links.of(graph);
        return links.above(Stream.of(member), each -> declared(each).isEmpty()).stream()
                // A lambda may run in the transaction of the helper that gets it.
                .flatMap(each -> Stream.concat(
                        Stream.of(each),
                        links.from(each).stream()
                                .filter(link -> link.call().arguments().stream().anyMatch(Trees::isFunction))
                                .map(Links.Link::callee)))
                .flatMap(this::begunIn)
                .reduce(UncertainMatch::either)
                .orElseGet(this::isDefaultOther);
    }

    private Optional<TransactionalAnnotation> declared(Member member) {
        return new DeclaredTransactions(graph).writable(member);
    }

    private Stream<UncertainMatch> begunIn(Member member) {
        TypedBody body = graph.body(member);
        return Stream.concat(
                declared(member).map(each -> isOther(member, each)).stream(),
                body.syntax().calls().stream().flatMap(call -> begunBy(body, call)));
    }

    private UncertainMatch isOther(Member member, TransactionalAnnotation annotation) {
        Optional<String> named = annotation.manager(graph.module(), member.in());
        if (named.isEmpty()) {
            return UncertainMatch.MAYBE;
        }
        // A qualifier on the class selects the manager of that name, if there is one.
        String name = named.filter(each -> !each.isEmpty())
                .or(() -> beans.qualifier(member.in(), member.in().type().annotations())
                        .filter(each -> managers().anyMatch(manager -> beans.hasName(manager, each))))
                .orElse(SpringTransactions.DEFAULT_MANAGER);
        boolean isDefault = name.equals(SpringTransactions.DEFAULT_MANAGER)
                || managers().anyMatch(each -> beans.isPrimary(each) && beans.hasName(each, name));
        return isDefault ? isDefaultOther() : UncertainMatch.ALWAYS;
    }

    private Stream<UncertainMatch> begunBy(TypedBody body, Expression.Call call) {
        String owner = body.owner(call);
        Mention receiver = new Mention(body.member(), body.receiver(call));
        if (!TransactionApis.bindsToThread(owner, call.name())) {
            return SpringTransactions.isManager(owner) ? Stream.of(isOnOtherPool(receiver)) : Stream.empty();
        }
        TemplateSettings.Settings template = TemplateSettings.of(graph).of(body.member(), receiver.at());
        if (!template.isTraced()) {
            return Stream.of(UncertainMatch.MAYBE);
        }
        return template.managers().isEmpty()
                ? Stream.of(isDefaultOther())
                : template.managers().stream().map(this::isOnOtherPool);
    }

    private UncertainMatch isDefaultOther() {
        return managers()
                .filter(each -> beans.isPrimary(each) || beans.hasName(each, SpringTransactions.DEFAULT_MANAGER))
                .flatMap(graph::results)
                .map(this::isOnOtherPool)
                .reduce(UncertainMatch::either)
                .orElse(UncertainMatch.NEVER);
    }

    private UncertainMatch isOnOtherPool(Mention manager) {
        Optional<List<Mention>> origins = PoolTracer.of(graph).origins(manager);
        if (origins.isEmpty()) {
            return UncertainMatch.ALWAYS;
        }
        boolean spansPools = origins.get().stream()
                .map(each -> graph.body(each.member()).type(each.at()).name())
                .anyMatch(SpringTransactions::spansPools);
        return spansPools ? UncertainMatch.MAYBE : UncertainMatch.NEVER;
    }

    private Stream<Member> managers() {
        return beans.all().stream()
                .filter(each -> SpringTransactions.isManager(each.method().result()));
    }
}
