package dev.fencing.java.jobs.execution;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.Frameworks;
import dev.fencing.java.libraries.RequestHandlers;
import dev.fencing.java.libraries.SpringTransactions;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a call passes the proxy of a bean. That needs one of two kinds of evidence. Either each origin of the
 * receiver is a place into which Spring injects, or the callee's class is that of a bean and no code can have
 * {@linkplain BareObjects an object of it without the proxy}. The second kind covers a bean that is kept in a registry.
 */
public final class ProxyTracer {

    private final CallGraph graph;
    private final ProgramIndex module;
    private final BareObjects objects;
    private final IdentityHashMap<Expression.Call, List<Mention>> receivers = new IdentityHashMap<>();

    private ProxyTracer(CallGraph graph) {
        this.graph = graph;
        this.module = graph.module();
        this.objects = BareObjects.of(graph);
    }

    public static ProxyTracer of(CallGraph graph) {
        return graph.module().shared(ProxyTracer.class, "", () -> new ProxyTracer(graph));
    }

    /** Answers for a call that names its callee. */
    public ProxyPassage ofCall(Member caller, Expression.Call call, Member callee) {
        TypedBody body = graph.body(caller);
        boolean isUnbound = body.syntax().isReference(call)
                && body.types().isStatic(call)
                && !callee.method().isFinal();
        if (Trees.isItself(body.receiver(call))
                || (body.types().isStatic(call) && !isUnbound)
                || callee.method().isPrivate()
                || call.name().equals(BodySyntax.CONSTRUCTOR)) {
            // A default method of a repository runs on the proxy.
            return mayWeave() || caller.in().isInterface() ? ProxyPassage.UNKNOWN : ProxyPassage.NEVER;
        } else if (!callee.hasBody() || isImplementedByLibrary(callee)) {
            return ProxyPassage.ALWAYS;
        }
        return ProxyPassage.provedIf(!callee.method().isFinal()
                && receivers.computeIfAbsent(call, key -> origins(caller, body.receiver(call))).stream()
                        .allMatch(origin -> isProxy(origin, callee.className())));
    }

    /** Answers for any edge. A library calls a task on the object that it was given, and a listener on the bean. */
    public ProxyPassage ofLink(Links.Link link) {
        if (graph.body(link.caller()).targets(link.call()).contains(link.callee())) {
            return ofCall(link.caller(), link.call(), link.callee());
        }
        return ThreadTransactions.eventMethods().contains(link.call().name())
                ? ofEntry(link.callee())
                : ProxyPassage.provedIf(!link.callee().method().isFinal()
                        && !objects.mayExist(link.callee().className()));
    }

    /** Answers for a call by a framework, or by code that is out of view. */
    public ProxyPassage ofEntry(Member method) {
        String name = method.method().name();
        boolean isCalledOnBean = graph.methodAnnotations(method)
                .anyMatch(each -> BackgroundWork.isSchedule(each)
                        || BackgroundWork.isListener(each)
                        || ThreadTransactions.isEventListener(each)
                        || RequestHandlers.isHandler(each));
        boolean isPartOfLifecycle = new FencedJobMethods(graph).isLifecycleCallback(method)
                || isInjection(method)
                || module.withSupertypes(method.className()).stream()
                        .anyMatch(type -> Frameworks.isLifecycleMethod(Names.simple(type), name));
        return ProxyPassage.provedIf(!isPartOfLifecycle
                && !method.method().isFinal()
                && (isCalledOnBean || !objects.mayExist(method.className())));
    }

    /** Answers for all calls of a method together. */
    public ProxyPassage ofAllCalls(Member method) {
        return Stream.concat(
                        Links.of(graph).to(method).stream().map(this::ofLink),
                        EntryPoints.of(graph).of(method).map(any -> ofEntry(method)).stream())
                .reduce(ProxyPassage::join)
                .orElseGet(() -> ofEntry(method));
    }

    /** Returns {@code this}, {@code super} or the {@code new} from which a value may come, rather than from Spring. */
    public Optional<Expression> withoutProxy(Member member, Expression value) {
        return origins(member, value).stream()
                .map(Mention::at)
                .filter(ProxyTracer::isBare)
                .findFirst();
    }

    /** Whether the receiver of a call may come from {@code this}, {@code super} or {@code new}. */
    public boolean isBypassed(TypedBody body, Expression.Call call) {
        return withoutProxy(body.member(), body.receiver(call)).isPresent();
    }

    /** Whether the receiver of a call is always one that Spring has injected. */
    public boolean isOnInjectedBean(Member caller, Expression.Call call) {
        return origins(caller, graph.body(caller).receiver(call)).stream().allMatch(this::isInjected);
    }

    /** Whether the sources create objects of a class for their own use. If not, its objects are taken for beans. */
    public boolean isCreatedByHand(String type) {
        return objects.areCreated(type);
    }

    private static boolean isBare(Expression origin) {
        return Trees.isItself(origin)
                || origin instanceof Expression.New
                || (origin instanceof Expression.Call call && call.name().equals(BodySyntax.CONSTRUCTOR));
    }

    private boolean isProxy(Mention origin, String type) {
        if (isBare(origin.at())) {
            // An object of another class runs another override.
            String made = graph.body(origin.member()).type(origin.at()).name();
            return module.type(made).isPresent() && !graph.mayBe(made, type);
        }
        // If no code creates the object or assigns the field, only a container can have done both.
        boolean isOfContainer = Components.of(graph).contains(type)
                || mayWeave()
                || graph.body(origin.member()).types().ownField(origin.at()).isPresent();
        return Trees.isLiteral(origin.at(), "null") || isInjected(origin) || (isOfContainer && !objects.mayExist(type));
    }

    private boolean isInjected(Mention origin) {
        Member member = origin.member();
        TypedBody body = graph.body(member);
        if (graph.parameter(origin) >= 0) {
            return isInjection(member)
                    || Components.declaresBean(graph, member)
                    || (member.isConstructor() && !objects.areConstructed(member.className()));
        } else if (origin.at() instanceof Expression.Call call) {
            return body.targets(call).isEmpty() && SpringTransactions.returnsProxy(body.owner(call), call.name());
        }
        // No code assigns the field. A final one is set by a generated constructor, as in a record or with Lombok.
        return body.types()
                .ownField(origin.at())
                .filter(known -> Names.hasAnnotation(known.field().annotations(), Frameworks::injects)
                        || (known.field().isFinal()
                                && !objects.areConstructed(known.in().type().qualifiedName())))
                .isPresent();
    }

    private boolean isInjection(Member method) {
        return graph.methodAnnotations(method).anyMatch(Frameworks::injects);
    }

    private boolean isImplementedByLibrary(Member method) {
        return graph.body(method).stored(StaticType.of(method.className())).isPresent()
                && method.in().isInterface();
    }

    /** With weaving, and in some other containers, even the calls within an object are intercepted. */
    private boolean mayWeave() {
        return module.shared(
                Boolean.class,
                "may weave",
                () -> module.files().stream()
                        .anyMatch(file -> SourceText.contains(file, SpringTransactions.WEAVING)
                                || file.imports().stream()
                                        .anyMatch(each -> Frameworks.isOtherContainer(each.name() + "."))));
    }

    /** Returns the expressions at which the search for a value's object ends, or may be incomplete. */
    public List<Mention> origins(Member member, Expression value) {
        List<Mention> origins = new ArrayList<>();
        Worklist<Mention> pending = Worklist.byIdentity(new Mention(member, value), Mention::at);
        for (Mention next : pending) {
            List<Mention> sources =
                    isBare(next.at()) ? List.of() : sources(next).toList();
            sources.forEach(pending::add);
            if (sources.isEmpty() || mayRunOtherCode(next)) {
                origins.add(next);
            }
        }
        return origins;
    }

    /** A lambda or an anonymous class may implement the method, and return another object than its named classes do. */
    private boolean mayRunOtherCode(Mention use) {
        return use.at() instanceof Expression.Call call
                && graph.body(use.member()).targets(call).stream().anyMatch(each -> !each.hasBody());
    }

    private Stream<Mention> sources(Mention use) {
        Member member = use.member();
        TypedBody body = graph.body(member);
        List<Expression> same = body.syntax().sources().operands(use.at());
        if (!same.isEmpty()) {
            return same.stream().map(each -> new Mention(member, each));
        } else if (use.at() instanceof Expression.Call call) {
            return body.targets(call).stream()
                    .filter(callee ->
                            !Names.hasAnnotation(callee.method().annotations(), ThreadTransactions::declaresBean))
                    .flatMap(graph::results);
        }
        int position = graph.parameter(use);
        Stream<Mention> arguments = position < 0 ? Stream.empty() : graph.arguments(member, position);
        return Stream.concat(new Usages(graph.module()).definitions(use), arguments);
    }
}
