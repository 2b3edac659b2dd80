package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.libraries.TransactionSettings;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Traces a {@code TransactionTemplate} to the code that creates it, and finds the setters that may be called on it. */
public final class TemplateSettings {

    /**
     * What a template may be configured with.
     *
     * @param propagations each that it may have; an empty one is unknown
     * @param isTraced whether the sources, or else Boot, create it
     * @param managers the transaction managers that the sources give it
     */
    public record Settings(Set<String> propagations, boolean isReadOnly, boolean isTraced, List<Mention> managers) {}

    /** Where a template comes from, if not from a {@code new}. */
    private enum Origin {
        BOOT,
        UNKNOWN
    }

    private final CallGraph graph;
    private final List<Mention> setters;
    private final Fixpoint<Mention, Object> origins = new Fixpoint<>(this::trace);

    private TemplateSettings(CallGraph graph) {
        this.graph = graph;
        this.setters = graph.calling(TransactionSettings::configuresTemplate)
                .map(graph::body)
                .flatMap(body -> body.syntax().calls().stream()
                        .filter(call -> TransactionSettings.configuresTemplate(call.name())
                                && call.arguments().size() == 1)
                        .filter(call -> graph.module().hasSupertype(body.owner(call), TransactionSettings::isTemplate))
                        .map(call -> new Mention(body.member(), call)))
                .toList();
    }

    public static TemplateSettings of(CallGraph graph) {
        return graph.module().shared(TemplateSettings.class, "", () -> new TemplateSettings(graph));
    }

    /** Whether nothing shows that a template would not join the thread's transaction, or commit a writable one. */
    boolean joinsOrCommits(Member member, Expression template) {
        Settings settings = of(member, template);
        return !settings.isReadOnly() && settings.propagations().stream().allMatch(TransactionSettings::joins);
    }

    /** A setter counts wherever it is called on the same object, and it may also not have been called. */
    public Settings of(Member member, Expression template) {
        Set<Object> own = origins.get(new Mention(member, template));
        Set<String> propagations = new HashSet<>(Set.of("REQUIRED"));
        List<Mention> managers = new ArrayList<>();
        boolean isReadOnly = false;
        for (Object origin : own) {
            if (origin instanceof Mention use && use.at() instanceof Expression.New created) {
                created.arguments().stream().limit(1).forEach(each -> managers.add(new Mention(use.member(), each)));
                // A definition among the arguments, or a subclass, may set anything.
                if (created.arguments().size() > 1
                        || created.body().isPresent()
                        || graph.isApplication(graph.module()
                                .qualified(created.type(), use.member().in()))) {
                    propagations.add("");
                }
            }
        }
        boolean isTraced = !own.isEmpty() && !own.contains(Origin.UNKNOWN);
        for (Mention setter : setters) {
            Expression.Call call = (Expression.Call) setter.at();
            Set<Object> changed = origins.get(
                    new Mention(setter.member(), graph.body(setter.member()).receiver(call)));
            Expression argument = call.arguments().get(0);
            if (Collections.disjoint(own, changed)) {
                isTraced &= !changed.contains(Origin.UNKNOWN);
            } else if (call.name().equals("setReadOnly")) {
                isReadOnly |= !Trees.isLiteral(argument, "false");
            } else if (call.name().equals("setTransactionManager")) {
                managers.add(new Mention(setter.member(), argument));
            } else {
                propagations.add(TransactionSettings.propagation(
                        argument instanceof Expression.Text text ? text.text().text() : Trees.nameOf(argument)));
            }
        }
        return new Settings(propagations, isReadOnly, isTraced, managers);
    }

    private Set<Object> trace(Mention use) {
        Member member = use.member();
        TypedBody body = graph.body(member);
        List<Expression> same = body.syntax().sources().of(use.at());
        if (!same.isEmpty()) {
            return from(same.stream().map(each -> new Mention(member, each)));
        } else if (use.at() instanceof Expression.New) {
            return Set.of(use);
        } else if (Trees.isLiteral(use.at(), "null")) {
            return Set.of();
        } else if (use.at() instanceof Expression.Call call) {
            List<Mention> results =
                    body.targets(call).stream().flatMap(graph::results).toList();
            return results.isEmpty() ? Set.of(Origin.UNKNOWN) : from(results.stream());
        }
        int position = graph.parameter(use);
        Stream<Mention> defined = new Usages(graph.module()).definitions(use);
        List<Mention> known =
                (position < 0 ? defined : Stream.concat(defined, graph.arguments(member, position))).toList();
        if (!known.isEmpty()) {
            return from(known.stream());
        }
        Optional<List<Annotation>> annotations = position < 0
                ? body.types().ownField(use.at()).map(field -> field.field().annotations())
                : Optional.of(member.method().parameters().get(position).annotations());
        return annotations
                .map(each -> injected(member, Trees.nameOf(use.at()), each))
                .orElse(Set.of(Origin.UNKNOWN));
    }

    /**
     * Among several beans of a type, Spring injects the one that is named, the primary one, or that of the variable's
     * name.
     */
    private Set<Object> injected(Member member, String name, List<Annotation> annotations) {
        BeanMethods beans = BeanMethods.of(graph);
        // A qualifier counts even if its value is unknown.
        boolean isQualified = beans.qualifier(member.in(), annotations).isPresent()
                || annotations.stream()
                        .anyMatch(each -> DataSources.qualifier(Names.simple(each.type()))
                                .flatMap(each::value)
                                .isPresent());
        List<Member> all = beans.ofType(TransactionSettings::isTemplate);
        if (all.isEmpty()) {
            return Set.of(isQualified ? Origin.UNKNOWN : Origin.BOOT);
        }
        List<Member> named =
                all.stream().filter(each -> beans.hasName(each, name)).toList();
        boolean isByName = !named.isEmpty() && !isQualified && all.stream().noneMatch(beans::isPrimary);
        return from((isByName ? named : all).stream().flatMap(graph::results));
    }

    private Set<Object> from(Stream<Mention> values) {
        return values.flatMap(each -> origins.get(each).stream()).collect(Collectors.toSet());
    }
}
