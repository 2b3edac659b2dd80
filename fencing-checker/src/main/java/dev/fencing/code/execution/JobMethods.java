package dev.fencing.code.execution;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.library.ThreadTransactions;
import dev.fencing.code.models.mapping.Attribute;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.types.Usages;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the {@code @FencedJob} methods, and the calls that reach one without passing its bean's proxy. */
public record JobMethods(CallGraph graph) {

    /** Returns the annotation of a method, or of one that it overrides. */
    public Optional<Annotation> annotation(Member member) {
        return own(member)
                .or(() -> graph.overridden(member)
                        .flatMap(each -> own(each).stream())
                        .findFirst());
    }

    /** Whether the method runs in a fenced transaction of its own when it is called through a proxy. */
    public boolean isJob(Member member) {
        return annotation(member).isPresent() && canBeProxied(member);
    }

    /**
     * A final implementation can still have the proxy of its interface. Without one, the application does not start.
     */
    public boolean canBeProxied(Member member) {
        return !isLifecycleCallback(member)
                && !SpringPresence.of(graph).isAbsent(member)
                && (!member.method().isFinal()
                        || member.method().annotations().stream().anyMatch(each -> each.is("Override"))
                        || graph.overridden(member).findAny().isPresent());
    }

    /** Whether a job begins no transaction of its own, because it has {@code transactions = EACH}. */
    public boolean keepsTransactions(Member member) {
        return annotation(member)
                .filter(job -> Attribute.constants(job, "transactions").contains("EACH"))
                .isPresent();
    }

    /** Whether Spring calls the method on the bean itself, when it creates or destroys the bean. */
    public boolean isLifecycleCallback(Member member) {
        return graph.methodAnnotations(member).anyMatch(ThreadTransactions::isLifecycleCallback);
    }

    /** Returns {@code this}, {@code super} or the {@code new} from which a value may come, rather than from Spring. */
    public Optional<Expression> withoutProxy(Member member, Expression value) {
        Set<Expression> visited = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Deque<Mention> pending = new ArrayDeque<>(List.of(new Mention(member, value))); !pending.isEmpty(); ) {
            Mention next = pending.pop();
            if (Trees.isItself(next.at())
                    || next.at() instanceof Expression.New
                    || (next.at() instanceof Expression.Call call && call.name().equals(BodySyntax.CONSTRUCTOR))) {
                return Optional.of(next.at());
            } else if (visited.add(next.at())) {
                sources(next).forEach(pending::add);
            }
        }
        return Optional.empty();
    }

    private Stream<Mention> sources(Mention use) {
        Member member = use.member();
        TypedBody body = graph.body(member);
        List<Expression> same = body.syntax().sources().operands(use.at());
        if (!same.isEmpty()) {
            return same.stream().map(each -> new Mention(member, each));
        } else if (use.at() instanceof Expression.Call call) {
            return body.targets(call).stream()
                    .filter(callee -> callee.method().annotations().stream()
                            .noneMatch(each -> ThreadTransactions.declaresBean(Names.simple(each.type()))))
                    .flatMap(graph::results);
        }
        int position = graph.parameter(use);
        Stream<Mention> arguments = position < 0 ? Stream.empty() : graph.arguments(member, position);
        return Stream.concat(new Usages(graph.module()).definitions(use), arguments);
    }

    private Optional<Annotation> own(Member member) {
        return member.method().annotations().isEmpty()
                ? Optional.empty()
                : graph.module().names(member.in().file()).ours(member.method().annotations(), "FencedJob");
    }
}
