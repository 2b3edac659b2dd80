package dev.fencing.java.claims.transactions.model;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.paths.PoolTracer;
import dev.fencing.java.libraries.RequestHandlers;
import dev.fencing.java.libraries.SpringTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds where the sources show that a job may be loaded, although no query on the way to its lock does so.
 *
 * <pre>{@code
 * customer.getJobs().size();   // loads the jobs, so that a later lock returns those old objects
 * }</pre>
 *
 * <p>Besides an association, that may be an aspect, the preparation of a web request, or an extended persistence
 * context.
 */
public final class ImplicitLoads {

    private final TransactionModel model;
    private final CallGraph graph;
    private final List<Member> advice;
    private final List<Member> beforeHandlers;
    private final boolean mayExtendContext;
    private final Map<Member, Optional<Position>> advised = new HashMap<>();
    private final Map<Member, Optional<Position>> prepared = new HashMap<>();
    private final Map<String, Boolean> eager = new HashMap<>();

    /** The names of the associations that lead to jobs, which spare resolving every other name. */
    private final Set<String> associations;

    ImplicitLoads(TransactionModel model) {
        this.model = model;
        this.graph = model.graph();
        this.advice = graph.inFilesWith("Aspect")
                .filter(each -> graph.methodAnnotations(each).anyMatch(SpringTransactions::advisesBefore))
                .toList();
        this.beforeHandlers = graph.members()
                .filter(each -> each.hasBody() && (isInterceptor(each) || preparesHandlers(each)))
                .toList();
        this.mayExtendContext = graph.inFilesWith("EXTENDED").findAny().isPresent();
        this.associations = Entities.of(graph.module()).all().stream()
                .flatMap(each -> associationsOf(each.className()))
                .filter(this::loadsJobs)
                .map(Attribute::name)
                .collect(Collectors.toSet());
    }

    /** Whether a name, or the call of a generated getter, reads an association that loads jobs. */
    public boolean navigates(TypedBody body, Expression access) {
        if (associations.isEmpty()
                || !associations.contains(
                        access instanceof Expression.Call call ? Names.property(call.name()) : Trees.nameOf(access))) {
            return false;
        }
        // Only a generated accessor has a field below, so the name never judges a body.
        boolean isStore = access instanceof Expression.Call call
                ? call.name().startsWith("set")
                : body.syntax().change(access).isPresent();
        return !isStore
                && body.syntax().variable(access).isEmpty()
                && body.field(access)
                        .map(field -> Attribute.of(graph.module(), field))
                        .filter(this::loadsJobs)
                        .isPresent();
    }

    /** Whether loading an entity also loads other jobs than the one to which it belongs. */
    public boolean bringsOtherJobs(String entity) {
        return eager.computeIfAbsent(
                entity,
                key -> Worklist.closure(
                                List.of(entity),
                                type -> associationsOf(type)
                                        .filter(Attribute::isEager)
                                        .map(Attribute::target))
                        .stream()
                        .anyMatch(type -> associationsOf(type)
                                .anyMatch(each -> each.isEager()
                                        && isJob(each.target())
                                        && (each.isCollection() || isJob(type)))));
    }

    /** Returns a call by which an aspect may load a job before a method runs. */
    public Optional<Position> byAdvice(Member method) {
        return advice.isEmpty()
                ? Optional.empty()
                : advised.computeIfAbsent(
                        method,
                        key -> advice.stream()
                                .flatMap(each -> firstLoadIn(each).stream())
                                .filter(load -> model.spring().mayPrecede(load.member(), method))
                                .findFirst());
    }

    /** Returns where a web request may load a job before it calls a handler that leads to a method. */
    public Optional<Position> byRequest(Member method) {
        return prepared.computeIfAbsent(
                method,
                key -> model.jobLoads()
                        .handlersAbove(method)
                        .flatMap(handler -> Stream.concat(
                                loadedParameters(handler),
                                beforeHandlers.stream()
                                        .filter(each -> mayPrecede(each, handler))
                                        .flatMap(each -> firstLoadIn(each).stream())))
                        .findFirst());
    }

    /** Whether a query runs on an entity manager that keeps its entities from one transaction to the next. */
    public boolean isInExtendedContext(Member member, Expression.Call query) {
        return mayExtendContext
                && PoolTracer.of(graph)
                        .origins(new Mention(member, graph.body(member).receiver(query)))
                        .orElse(List.of())
                        .stream()
                        .flatMap(each -> graph.parameter(each) >= 0
                                ? each.member().method().annotations().stream()
                                : graph.body(each.member()).field(each.at()).stream()
                                        .flatMap(field -> field.field().annotations().stream()))
                        .anyMatch(each -> each.is("PersistenceContext")
                                && Attribute.constants(each, "type").contains("EXTENDED"));
    }

    private boolean loadsJobs(Attribute attribute) {
        return attribute.isAssociation() && (isJob(attribute.target()) || bringsOtherJobs(attribute.target()));
    }

    private boolean isJob(String type) {
        return model.sql().jobTableOf(type).isPresent();
    }

    private Stream<Attribute> associationsOf(String type) {
        return graph.applicationTypes(type)
                .flatMap(ProgramIndex.Known::fields)
                .map(field -> Attribute.of(graph.module(), field))
                .filter(Attribute::isAssociation);
    }

    /** What advice loads after it has run its method cannot spoil that method's lock. */
    private Optional<Position> firstLoadIn(Member member) {
        TypedBody body = graph.body(member);
        int end = body.syntax().calls().stream()
                .filter(call ->
                        call.name().equals("proceed") && body.targets(call).isEmpty())
                .mapToInt(call -> call.span().end())
                .max()
                .orElse(Integer.MAX_VALUE);
        return body.syntax().calls().stream()
                .filter(call -> call.span().end() < end && model.jobLoads().loads(body, call))
                .findFirst()
                .map(call -> new Position(member, call.span()));
    }

    private Stream<Position> loadedParameters(Member handler) {
        return handler.method().parameters().stream()
                .filter(each -> Names.hasAnnotation(each.annotations(), RequestHandlers::loadsParameter))
                .filter(each -> {
                    String type = graph.body(handler).typeOf(each).content().name();
                    return model.isEntity(type) && model.jobLoads().leadsToJob(type);
                })
                .map(each -> new Position(handler, each.span()));
    }

    private boolean mayPrecede(Member preparation, Member handler) {
        boolean isGlobal = isInterceptor(preparation)
                || Names.hasAnnotation(
                        preparation.in().type().annotations(), name -> name.endsWith("ControllerAdvice"));
        return !preparation.equals(handler)
                && graph.module().runTogether(preparation.in(), handler.in())
                && (isGlobal || graph.module().areRelated(preparation.className(), handler.className()));
    }

    private static boolean isInterceptor(Member member) {
        return RequestHandlers.BEFORE_HANDLER.contains(member.method().name())
                && !member.in().type().supertypes().isEmpty();
    }

    /** On a handler, the annotation only names its result. */
    private static boolean preparesHandlers(Member member) {
        List<Annotation> annotations = member.method().annotations();
        return Names.hasAnnotation(annotations, RequestHandlers::preparesHandler)
                && !Names.hasAnnotation(annotations, name -> name.endsWith("Mapping"));
    }
}
