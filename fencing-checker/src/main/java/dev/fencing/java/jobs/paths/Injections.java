package dev.fencing.java.jobs.paths;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.execution.BeanMethods;
import dev.fencing.java.jobs.execution.BeanSelection;
import dev.fencing.java.jobs.execution.BeanSelection.Selected;
import dev.fencing.java.jobs.execution.Beans;
import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.jobs.execution.InjectionPoint;
import dev.fencing.java.jobs.execution.ProxyTracer;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.libraries.Frameworks;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.resolve.TypeScope;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the places where code gets a bean from Spring: an injected field or parameter, or a lookup. */
record Injections(CallGraph graph, BeanSelection selection) {

    static Injections of(CallGraph graph) {
        return new Injections(graph, BeanSelection.of(graph));
    }

    /**
     * Returns what Spring may put into a field.
     *
     * @param isAssigned whether the sources give it a value
     */
    List<Selected> into(KnownField known, boolean isAssigned) {
        Field field = known.field();
        boolean isAnnotated = injects(known.in(), field.annotations());
        boolean isOfConstructor = (field.isFinal() || known.in().isRecord()) && !isAnnotated;
        if (isAssigned && !isAnnotated && !(isOfConstructor && hasGeneratedConstructor(known))) {
            return List.of();
        }
        StaticType type = new TypeScope(graph.module(), known.in()).resolve(field);
        Selected selected = selection.select(new InjectionPoint(
                known.in(), type, field.name(), field.annotations(), isAnnotated || isOfConstructor));
        if (!isOfConstructor || known.in().isRecord() || field.annotations().isEmpty()) {
            return List.of(selected);
        }
        // Lombok copies a qualifier to its constructor only if lombok.config says so. If several beans were left
        // without it, the application would not start.
        Selected plain = selection.select(new InjectionPoint(known.in(), type, field.name()));
        return plain.beans().size() == 1 ? List.of(selected, plain) : List.of(selected);
    }

    /** Returns what Spring may pass for a parameter. It calls an annotated method even if the sources do so too. */
    List<Selected> into(Member member, Parameter parameter) {
        BeanMethods methods = BeanMethods.of(graph);
        List<Annotation> onMethod = member.method().annotations();
        boolean isAnnotated = injects(member.in(), onMethod);
        boolean isCalledBySpring = isAnnotated
                || methods.contains(member)
                || (member.isConstructor() && isOnlyConstructorOfComponent(member));
        if (!isCalledBySpring && !graph.callers(member).isEmpty()) {
            return List.of();
        }
        String name = Names.hasAnnotation(onMethod, DataSources::injectsByName)
                ? Names.property(member.method().name())
                : parameter.name();
        StaticType type = new TypeScope(graph.module(), member).resolve(parameter);
        List<Annotation> annotations =
                isAnnotated || methods.qualifier(member.in(), onMethod).isPresent()
                        ? methods.qualifiers(member, parameter)
                        : parameter.annotations();
        return List.of(selection.select(new InjectionPoint(member.in(), type, name, annotations, true)));
    }

    /** Returns what a call may find, if it asks Spring for beans. */
    Optional<Selected> lookedUp(TypedBody body, Expression.Call call) {
        Known in = body.member().in();
        if (call.arguments().isEmpty()) {
            return Optional.empty();
        }
        List<Expression> keys = call.arguments().stream()
                .filter(each -> !(each instanceof Expression.ClassLiteral))
                .toList();
        if (readsInjectedMap(body, call)) {
            return name(keys, in).filter(BeanMethods.of(graph)::isDeclared).map(name -> selection.named(in, name));
        } else if (!looksUp(body, call)) {
            return Optional.empty();
        }
        String type = wantedType(body, call);
        if (keys.isEmpty() && !DataSources.looksUpAll(call.name())) {
            return Optional.of(selection.select(new InjectionPoint(in, StaticType.of(type), "")));
        }
        // The name of a mapper or a service need not be that of a bean method.
        boolean namesPool = Beans.of(graph).isClient(type)
                || (call.arguments().get(0) instanceof Expression.Text
                        && body.targets(call).isEmpty());
        return Optional.of(name(keys, in)
                .filter(name -> namesPool || BeanMethods.of(graph).isDeclared(name))
                .map(name -> selection.named(in, name))
                .orElseGet(() -> selection.unknown(in, type.isEmpty() ? DataSources.POOL : type)));
    }

    /** Returns all beans of a provider, if some code iterates over it instead of asking for one. */
    Optional<Selected> iterated(Mention use) {
        TypedBody body = graph.body(use.member());
        BodySyntax syntax = body.syntax();
        StaticType type = body.type(use.at());
        if (!DataSources.providesBean(type.name()) || Containers.isSynchronous(type.name())) {
            return Optional.empty();
        }
        boolean isIterated = syntax.calledOn(use.at())
                .map(call -> !DataSources.asksForOneBean(call.name()))
                .orElseGet(() -> syntax.container(use.at()).orElse(null) instanceof Statement.Loop);
        return isIterated
                ? Optional.of(
                        selection.unknown(use.member().in(), type.element().name()))
                : Optional.empty();
    }

    private Optional<String> name(List<Expression> keys, Known in) {
        List<String> names = keys.size() == 1 ? graph.module().strings(keys.get(0), in) : List.of();
        return names.size() == 1 ? Optional.of(names.get(0)) : Optional.empty();
    }

    /** Spring fills an injected map with the beans under their names. */
    private boolean readsInjectedMap(TypedBody body, Expression.Call call) {
        return call.name().equals("get")
                && call.arguments().size() == 1
                && Containers.isKeyed(body.owner(call))
                && ProxyTracer.of(graph).isOnInjectedBean(body.member(), call);
    }

    /** A helper that passes its parameters to a lookup is one too. So each of its callers is judged by itself. */
    private boolean looksUp(TypedBody body, Expression.Call first) {
        Worklist<Mention> pending = Worklist.byIdentity(new Mention(body.member(), first), Mention::at);
        for (Mention next : pending) {
            Expression.Call call = (Expression.Call) next.at();
            List<Member> targets = graph.body(next.member()).targets(call);
            if (targets.isEmpty() && DataSources.looksUpBean(call.name())) {
                return true;
            }
            List<Mention> results = targets.stream().flatMap(this::returned).toList();
            if (results.stream().allMatch(this::passesOnlyParameters)) {
                results.forEach(pending::add);
            }
        }
        return false;
    }

    private Stream<Mention> returned(Member method) {
        BodySyntax syntax = graph.body(method).syntax();
        return graph.results(method)
                .flatMap(each -> syntax.sources().ends(each.at()).stream())
                .filter(each -> !Trees.isLiteral(each, "null"))
                .map(each -> new Mention(method, each));
    }

    private boolean passesOnlyParameters(Mention code) {
        return code.at() instanceof Expression.Call call
                && !call.arguments().isEmpty()
                && call.arguments().stream().allMatch(each -> graph.parameter(new Mention(code.member(), each)) >= 0);
    }

    /** Returns the type that a lookup names, or to which its result is converted; empty if there is none. */
    private String wantedType(TypedBody body, Expression.Call call) {
        Stream<String> named = call.arguments().stream()
                .flatMap(each ->
                        each instanceof Expression.ClassLiteral literal ? Stream.of(literal.type()) : Stream.empty());
        Stream<String> cast = body.syntax().parent(call).stream()
                .flatMap(each -> each instanceof Expression.Cast written ? Stream.of(written.type()) : Stream.empty());
        Stream<String> declared = body.syntax().initialized(call).stream().map(Statement.Local::type);
        return Stream.of(named, cast, declared)
                .flatMap(each -> each)
                .filter(each -> !each.equals("var"))
                .map(new TypeScope(graph.module(), body.member())::resolve)
                .filter(each -> !each.isVariable())
                .map(StaticType::name)
                .filter(each -> !each.equals(Names.OBJECT))
                .findFirst()
                .orElse("");
    }

    private boolean injects(Known in, List<Annotation> annotations) {
        return graph.withMetaAnnotations(in, annotations)
                .map(each -> Names.simple(each.type()))
                .anyMatch(each -> Frameworks.injects(each) || DataSources.injectsPersistence(each));
    }

    private boolean hasGeneratedConstructor(KnownField known) {
        return known.field().initializer().isEmpty()
                && Components.isDeclared(graph, known.in())
                && constructors(known.in()).findAny().isEmpty();
    }

    private boolean isOnlyConstructorOfComponent(Member constructor) {
        return Components.isDeclared(graph, constructor.in())
                && constructors(constructor.in()).count() == 1;
    }

    private static Stream<Member> constructors(Known type) {
        return type.methods().filter(each -> each.isConstructor() && !CallGraph.isGenerated(each));
    }
}
