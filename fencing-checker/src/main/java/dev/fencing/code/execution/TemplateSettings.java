package dev.fencing.code.execution;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.cfg.Fixpoint;
import dev.fencing.code.library.ThreadTransactions;
import dev.fencing.code.library.TransactionSettings;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.scope.LocalVariable;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.types.Usages;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Traces a {@code TransactionTemplate} to the code that configures it. */
final class TemplateSettings {

    private final CallGraph graph;
    private final Usages usages;
    private final List<Member> beans;
    private final Fixpoint<Mention, Boolean> separate = new Fixpoint<>(this::trace);

    TemplateSettings(CallGraph graph) {
        this.graph = graph;
        this.usages = new Usages(graph.module());
        this.beans = graph.module().files().stream()
                .flatMap(file -> graph.members(file).stream())
                .filter(each -> TransactionSettings.isTemplate(each.method().result())
                        && graph.methodAnnotations(each).anyMatch(ThreadTransactions::declaresBean))
                .toList();
    }

    /** Whether a template joins the thread's transaction, and otherwise commits a writable one of its own. */
    boolean joinsOrCommits(Member member, Expression template) {
        return separate.get(new Mention(member, template)).isEmpty();
    }

    private Set<Boolean> trace(Mention use) {
        // A definition among the arguments, or an anonymous subclass, may set anything.
        boolean configured = use.at() instanceof Expression.New created
                ? created.arguments().size() > 1 || created.body().isPresent()
                : otherUses(use).anyMatch(this::separates);
        return configured || sources(use).map(separate::get).toList().contains(Set.of(true)) ? Set.of(true) : Set.of();
    }

    private Stream<Mention> otherUses(Mention use) {
        TypedBody body = graph.body(use.member());
        Optional<LocalVariable> variable = body.syntax().variable(use.at());
        return variable.isPresent()
                ? body.syntax().uses(variable.get().declaration()).stream().map(each -> new Mention(use.member(), each))
                : body.field(use.at()).stream().flatMap(usages::accesses);
    }

    private boolean separates(Mention use) {
        return graph.body(use.member()).syntax().parent(use.at()).orElse(null) instanceof Expression.Call setter
                && setter.arguments().stream()
                        .map(each -> each instanceof Expression.Text text
                                ? text.text().text()
                                : each instanceof Expression.Value literal ? literal.asWritten() : Trees.nameOf(each))
                        .anyMatch(argument -> TransactionSettings.separates(setter.name(), argument));
    }

    private Stream<Mention> sources(Mention use) {
        Member member = use.member();
        TypedBody body = graph.body(member);
        if (use.at() instanceof Expression.New) {
            return Stream.empty();
        } else if (use.at() instanceof Expression.Assignment assignment) {
            return Stream.of(new Mention(member, assignment.value()));
        } else if (use.at() instanceof Expression.Call call) {
            return body.targets(call).stream().flatMap(graph::results);
        }
        int position = graph.parameter(use);
        List<Mention> known = position < 0
                ? usages.definitions(use).toList()
                : graph.arguments(member, position).toList();
        return known.isEmpty() ? injected(Trees.nameOf(use.at())) : known.stream();
    }

    /** Among several beans of a type, Spring injects the one that has the variable's name. */
    private Stream<Mention> injected(String name) {
        List<Member> named =
                beans.stream().filter(each -> each.method().name().equals(name)).toList();
        return (named.isEmpty() ? beans : named).stream().flatMap(graph::results);
    }
}
