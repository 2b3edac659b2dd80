package dev.fencing.code.paths;

import dev.fencing.budget.Worklist;
import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.execution.BeanMethods;
import dev.fencing.code.execution.Placements;
import dev.fencing.code.execution.ProxyTracer;
import dev.fencing.code.library.Containers;
import dev.fencing.code.library.DataSources;
import dev.fencing.code.library.FencingRuntime;
import dev.fencing.code.library.Operation;
import dev.fencing.code.library.SpringTransactions;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.types.Usages;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Traces the object that executes a write back to its connection pool. A job fences only the application's own
 * {@code DataSource}, which is the one that Spring injects by default, or else a {@code FencingDataSource}.
 *
 * @param self the class of the object that runs the write, if only its own overrides count
 */
public record PoolTracer(CallGraph graph, BeanMethods beans, Optional<String> self) {

    /** The values that a field is given, which all writes through it ask for. */
    private record Assigned(List<Mention> values) {}

    public static PoolTracer of(CallGraph graph) {
        return graph.module()
                .shared(PoolTracer.class, "", () -> new PoolTracer(graph, BeanMethods.of(graph), Optional.empty()));
    }

    /**
     * Splits a write that only some subclasses send to another pool, because they override the method that gives it.
     */
    List<PathWrite> byReceiver(Member member, PathWrite write) {
        Predicate<String> isOfJob = type -> new PoolTracer(graph, beans, Optional.of(type)).isOfJob(member, write.at());
        // A stored statement can be on another pool although its call shows none.
        if (write.reach().onJobConnection() || isOfJob(member, write.at()) || !isOfJob.test(member.className())) {
            return List.of(write);
        }
        return Stream.concat(
                        Stream.of(write.reach().withJobConnection()),
                        graph.subtypes(member.className())
                                .sorted()
                                .filter(isOfJob.negate())
                                .map(write.reach()::on))
                .map(write::with)
                .toList();
    }

    /** Whether a call that writes, or the call to which some SQL is passed, uses the pool and thread of a job. */
    public boolean isOfJob(Member member, Expression write) {
        if (!member.hasBody() && SessionFactories.of(graph).isOnOtherPool(member.className())) {
            return false;
        }
        Optional<Expression.Call> call = write instanceof Expression.Call own
                ? Optional.of(own)
                : graph.body(member).syntax().consumer(write);
        Set<Member> helpers = new HashSet<>();
        Deque<Mention> pending = new ArrayDeque<>();
        call.ifPresent(each -> pending.add(new Mention(member, each)));
        while (!pending.isEmpty()) {
            Mention next = pending.pop();
            TypedBody body = graph.body(next.member());
            Expression.Call each = (Expression.Call) next.at();
            List<Member> callees = body.targetsWithBody(each);
            if (callees.isEmpty()
                    && (isOtherPool(new Mention(next.member(), executor(body, each)))
                            || SessionFactories.of(graph).isOnOtherPool(body.owner(each)))) {
                return false;
            }
            for (Member helper : callees) {
                List<Expression.Call> inner = helpers.add(helper) ? passingSql(helper) : List.of();
                if (inner.stream().anyMatch(sink -> leavesThread(helper, sink))) {
                    return false;
                }
                inner.forEach(sink -> pending.add(new Mention(helper, sink)));
            }
        }
        return true;
    }

    /** Whether some code gives another pool than a job's to a method or constructor. */
    boolean passesOtherPool(Mention code) {
        TypedBody body = graph.body(code.member());
        return Trees.expressionsIn(code.at()).stream()
                .filter(each -> body.syntax().consumer(each).isPresent()
                        && DataSources.mayCarryPool(body.type(each).name()))
                .anyMatch(each -> isOtherPool(new Mention(code.member(), each)));
    }

    /** A static method or a constructor gets its pool as an argument. */
    private static Expression executor(TypedBody body, Expression.Call call) {
        return body.types().isStatic(call) || call.name().equals(BodySyntax.CONSTRUCTOR) ? call : body.receiver(call);
    }

    /** Returns the calls with which a helper may execute, or pass on, the SQL that it is given. */
    private List<Expression.Call> passingSql(Member helper) {
        TypedBody body = graph.body(helper);
        return body.syntax().calls().stream()
                .filter(call -> body.operations(call).stream().anyMatch(Operation::isSink)
                        || (!body.targets(call).isEmpty()
                                && call.arguments().stream()
                                        .anyMatch(each ->
                                                Names.isTextType(body.type(each).name()))))
                .toList();
    }

    boolean leavesThread(Member member, Expression code) {
        Placements placements = Placements.of(graph);
        return placements.of(member, code).stream().anyMatch(place -> placements.leavesThread(member, place));
    }

    private boolean isOtherPool(Mention start) {
        return origins(start).isEmpty();
    }

    /** Returns a value and all from which it gets its pool, or nothing if that is another pool than a job's. */
    public Optional<List<Mention>> origins(Mention start) {
        List<Mention> origins = new ArrayList<>();
        return traceToOtherPool(start, origins::add).isPresent() ? Optional.empty() : Optional.of(origins);
    }

    /** Returns the name of the bean from which a library's call gets its pool, or nothing if that is a job's pool. */
    public Optional<String> otherPool(Member member, Expression.Call call) {
        return otherPool(new Mention(member, executor(graph.body(member), call)));
    }

    Optional<String> otherPool(Mention value) {
        return traceToOtherPool(value, origin -> {}).flatMap(this::beanName);
    }

    /** Returns the tracer for the code that a bean method runs on its own configuration. */
    PoolTracer in(Member bean) {
        boolean hasOneClass = graph.subtypes(bean.className()).findAny().isEmpty();
        return hasOneClass ? new PoolTracer(graph, beans, Optional.of(bean.className())) : this;
    }

    private Optional<Mention> traceToOtherPool(Mention start, Consumer<Mention> origins) {
        Worklist<Mention> pending = Worklist.byIdentity(start, Mention::at);
        for (Mention next : pending) {
            Optional<Stream<Mention>> sources = sources(next);
            if (sources.isEmpty()) {
                return Optional.of(next);
            }
            origins.accept(next);
            sources.get().forEach(pending::add);
        }
        return Optional.empty();
    }

    /**
     * Without a qualifier, Spring selects a bean by the name of the field or parameter. If none has that name, the
     * application starts only while one pool is active, as with profiles, and Boot's templates use that one too.
     */
    private Optional<String> beanName(Mention pool) {
        if (Trees.nameOf(pool.at()).isEmpty()) {
            return Optional.of(Trees.methodOf(pool.at()));
        }
        Member member = pool.member();
        int position = graph.parameter(pool);
        Optional<String> qualifier = position >= 0
                ? beans.qualifier(
                        member.in(),
                        beans.qualifiers(member, member.method().parameters().get(position)))
                : graph.body(member)
                        .field(pool.at())
                        .flatMap(known ->
                                beans.qualifier(known.in(), known.field().annotations()));
        return qualifier.or(() -> Optional.of(Trees.nameOf(pool.at())).filter(beans::isDeclared));
    }

    /** Returns the expressions from which a value gets its pool, or nothing if that is known to be another pool. */
    private Optional<Stream<Mention>> sources(Mention use) {
        Member member = use.member();
        TypedBody body = graph.body(member);
        Expression value = use.at();
        List<Expression> same = body.syntax().sources().operands(value);
        if (graph.module().hasSupertype(body.type(value).name(), DataSources::isReactive)) {
            return Optional.empty();
        } else if (body.type(value).name().equals(FencingRuntime.DATA_SOURCE)) {
            return Optional.of(Stream.empty());
        } else if (!same.isEmpty()) {
            return in(member, same.stream());
        } else if (Trees.isItself(value)) {
            return Optional.of(new PoolSetters(graph).givenTo(member.className()));
        } else if (value instanceof Expression.Element element) {
            return in(member, Stream.of(element.array()));
        } else if (value instanceof Expression.Array array) {
            return in(member, array.elements().stream());
        } else if ((value instanceof Expression.New || value instanceof Expression.Call)
                && fillsContainer(body, body.syntax().asCall(value))) {
            return in(
                    member,
                    Trees.children(value).stream()
                            .filter(Expression.class::isInstance)
                            .map(Expression.class::cast)
                            .filter(each -> !Containers.isValue(body.type(each).name())));
        } else if (value instanceof Expression.New created) {
            return DataSources.isPool(created.type()) ? Optional.empty() : arguments(body, created.arguments());
        }
        Optional<KnownField> field = body.field(value);
        // A library's getter, such as getJdbcTemplate(), returns what its object was given.
        boolean isOwnField = field.filter(known -> !(value instanceof Expression.Call)
                        || graph.isApplication(known.in().type().qualifiedName()))
                .isPresent();
        if (isOwnField && body.syntax().variable(value).isEmpty()) {
            return ofField(field.orElseThrow());
        }
        return value instanceof Expression.Call call ? ofCall(body, call) : ofVariable(use);
    }

    /** A container stands for each of its elements, and for the fallback in {@code orElse(other)}. */
    private static boolean fillsContainer(TypedBody body, Expression.Call call) {
        return Containers.isContainer(body.owner(call))
                && (body.types().isStatic(call) || Containers.hasFallback(call.name()));
    }

    private Optional<Stream<Mention>> ofCall(TypedBody body, Expression.Call call) {
        Member member = body.member();
        if (DataSources.bypasses(body.owner(call), call.name())
                || body.targets(call).stream().anyMatch(beans::makesNewPool)) {
            return Optional.empty();
        } else if (body.targets(call).stream()
                .anyMatch(each -> !beans.contains(each) && new PoolSetters(graph).setsOnlyParameters(each))) {
            // One helper often builds the templates or factories of all pools, so its other callers must not count.
            return arguments(body, call.arguments());
        } else if (!body.targets(call).isEmpty()) {
            return beans.results(targets(body, call));
        } else if (!call.arguments().isEmpty()
                && call.arguments().get(0) instanceof Expression.Text name
                && looksUpBean(body, call, name.text().text())) {
            return beans.named(name.text().text());
        } else if (body.types().isStatic(call)
                && (call.receiver().isPresent() || !call.arguments().isEmpty())) {
            boolean fromUrl = DataSources.connects(call.name())
                    && call.arguments().stream()
                            .anyMatch(each -> Names.isTextType(body.type(each).name()));
            return fromUrl ? Optional.empty() : arguments(body, call.arguments());
        }
        return arguments(body, call.arguments())
                .map(each -> Stream.concat(
                        each.filter(argument -> body.type(argument.at()).isKnown()),
                        Stream.of(new Mention(member, body.receiver(call)))));
    }

    private boolean looksUpBean(TypedBody body, Expression.Call call, String name) {
        if (DataSources.looksUpBean(call.name())) {
            return true;
        }
        // Spring fills an injected map with the beans under their names.
        return call.name().equals("get")
                && call.arguments().size() == 1
                && Containers.isKeyed(body.owner(call))
                && ProxyTracer.of(graph).isOnInjectedBean(body.member(), call)
                && beans.isDeclared(name);
    }

    List<Member> targets(TypedBody body, Expression.Call call) {
        List<String> classes = self.map(graph.module()::withSupertypes).orElse(List.of());
        return Trees.isItself(body.receiver(call))
                        && classes.contains(body.member().className())
                ? body.targets(call).stream()
                        .filter(each -> classes.contains(each.className())
                                || !graph.module()
                                        .isSubtype(
                                                each.className(), body.member().className()))
                        .toList()
                : body.targets(call);
    }

    private Optional<Stream<Mention>> ofField(KnownField known) {
        // A connection in a field was opened before the job, and is shared with other threads.
        if (DataSources.holdsConnection(known.field().type())) {
            return Optional.empty();
        }
        List<Mention> assigned = graph.module()
                .shared(
                        Assigned.class,
                        known.in().file().path() + "#" + known.qualifiedName(),
                        () -> new Assigned(assigned(known)))
                .values();
        return assigned.isEmpty()
                ? beans.injected(
                        known.in(),
                        known.field().type(),
                        known.field().name(),
                        known.field().annotations())
                : Optional.of(assigned.stream());
    }

    private List<Mention> assigned(KnownField known) {
        Usages usages = new Usages(graph.module());
        List<Mention> values = new ArrayList<>();
        known.field().initializer().ifPresent(value -> values.add(new Mention(Member.of(known), value)));
        values.addAll(usages.writes(known));
        if (Containers.isContainer(known.field().type())
                || SpringTransactions.takesPool(known.field().type())) {
            usages.accesses(known).flatMap(this::addedBy).forEach(values::add);
        }
        return values;
    }

    private Optional<Stream<Mention>> ofVariable(Mention use) {
        Member member = use.member();
        BodySyntax syntax = graph.body(member).syntax();
        Optional<Expression> callback = syntax.inputOf(use.at());
        if (callback.isPresent()) {
            // A library passes its callback a connection of the object on which it is called.
            return in(member, syntax.consumer(callback.get()).flatMap(Expression.Call::receiver).stream());
        }
        Stream<Mention> assigned = Stream.concat(new Usages(graph.module()).definitions(use), added(use));
        int position = graph.parameter(use);
        if (position < 0) {
            return Optional.of(assigned);
        }
        Parameter parameter = member.method().parameters().get(position);
        Optional<Stream<Mention>> given = graph.callers(member).isEmpty()
                ? beans.injected(member.in(), parameter.type(), parameter.name(), beans.qualifiers(member, parameter))
                : Optional.of(graph.arguments(member, position));
        return given.map(each -> Stream.concat(each, assigned));
    }

    /** Returns what the body puts into the container in a variable, or sets as the pool of its object. */
    private Stream<Mention> added(Mention name) {
        BodySyntax syntax = graph.body(name.member()).syntax();
        return syntax.usesOf(name.at()).flatMap(use -> addedBy(new Mention(name.member(), use)));
    }

    private Stream<Mention> addedBy(Mention use) {
        TypedBody body = graph.body(use.member());
        Predicate<String> adds = body.type(use.at()).isContainer() ? Containers::stores : DataSources::setsPool;
        return body.syntax().calledOn(use.at()).stream()
                .filter(call -> adds.test(call.name()))
                .flatMap(call -> call.arguments().stream())
                .map(each -> new Mention(use.member(), each));
    }

    private static Optional<Stream<Mention>> arguments(TypedBody body, List<Expression> arguments) {
        return in(
                body.member(),
                arguments.stream()
                        .filter(each -> !body.type(each).isKnown()
                                || DataSources.mayCarryPool(body.type(each).name())));
    }

    private static Optional<Stream<Mention>> in(Member member, Stream<Expression> values) {
        return Optional.of(values.map(each -> new Mention(member, each)));
    }
}
