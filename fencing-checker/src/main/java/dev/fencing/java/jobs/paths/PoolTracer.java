package dev.fencing.java.jobs.paths;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.execution.Bean;
import dev.fencing.java.jobs.execution.BeanMethods;
import dev.fencing.java.jobs.execution.BeanSelection;
import dev.fencing.java.jobs.execution.BeanSelection.Selected;
import dev.fencing.java.jobs.execution.Beans;
import dev.fencing.java.jobs.execution.Placements;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.SpringTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.resolve.TypeScope;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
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
        return (member.hasBody() || !SessionFactories.of(graph).isOnOtherPool(member.className()))
                && unfencedExecutor(member, write).isEmpty();
    }

    /** Returns the object that executes a write, if that is not on the pool and thread of a job. */
    private Optional<Mention> unfencedExecutor(Member member, Expression write) {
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
            Mention executor = new Mention(next.member(), executor(body, each));
            List<Member> callees = body.targetsWithBody(each);
            // A subclass of a template may override the method, but it has the pool of the object that is called.
            boolean isOfClient = overridesClient(callees);
            if ((callees.isEmpty() || isOfClient)
                    && (isOtherPool(executor) || SessionFactories.of(graph).isOnOtherPool(body.owner(each)))) {
                return Optional.of(executor);
            }
            for (Member helper : callees) {
                List<Expression.Call> inner = helpers.add(helper) ? passingSql(helper) : List.of();
                if (inner.stream().anyMatch(sink -> leavesThread(helper, sink))) {
                    return Optional.of(next);
                }
                inner.stream()
                        .filter(sink -> !isOfClient
                                || !Trees.isItself(graph.body(helper).receiver(sink)))
                        .forEach(sink -> pending.add(new Mention(helper, sink)));
            }
        }
        return Optional.empty();
    }

    private boolean overridesClient(List<Member> callees) {
        return callees.stream().anyMatch(each -> Beans.of(graph).isClient(each.className()));
    }

    /** Returns the injections through which a write gets another pool than a job's, from the write outwards. */
    public List<Selected> injections(Member member, Expression write) {
        List<Selected> found = new ArrayList<>();
        unfencedExecutor(member, write).ifPresent(start -> {
            Consumer<Mention> collect = each -> found.addAll(injected(each));
            traceToOtherPool(start, collect).ifPresent(collect);
        });
        return found;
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

    boolean isOtherPool(Mention start) {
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
        TracedObjects objects = new TracedObjects(graph, start.member());
        List<Mention> found = new ArrayList<>();
        Optional<Mention> other;
        do {
            found.clear();
            other = trace(start, objects, found);
        } while (other.isEmpty() && objects.restartIfOutdated());
        found.forEach(origins);
        return other;
    }

    private Optional<Mention> trace(Mention start, TracedObjects objects, List<Mention> origins) {
        Worklist<Mention> pending = Worklist.byIdentity(start, Mention::at);
        for (Mention next : pending) {
            // Spring does not inject what a subclass passes to super(…), unless the object is of the base class itself.
            List<Mention> passedToSuper = objects.passedToSuper(next);
            boolean mayBeInjected =
                    passedToSuper.isEmpty() || objects.mayBeOf(next.member().className());
            Optional<Stream<Mention>> sources = mayBeInjected ? sources(next) : inCode(next);
            if (sources.isEmpty()) {
                return Optional.of(next);
            }
            origins.add(next);
            List<Mention> values = sources.get().toList();
            values.forEach(pending::add);
            objects.addStep(next, values);
            passedToSuper.forEach(pending::add);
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
        return qualifier
                .or(() -> Optional.of(Trees.nameOf(pool.at())).filter(beans::isDeclared))
                .or(() -> injected(pool).stream().flatMap(this::otherBeans).findFirst());
    }

    /** Pools that are all equal candidates are left out, because only one of them can be active. */
    private Stream<String> otherBeans(Selected selected) {
        BeanSelection selection = BeanSelection.of(graph);
        if (selected.isUndeclared()) {
            return selected.qualifier().stream();
        }
        List<Bean> others = selected.beans().stream()
                .filter(each -> !selection.areOfJob(List.of(each)))
                .toList();
        boolean areEqual = others.size() > 1
                && others.equals(selected.beans())
                && others.stream().allMatch(Bean::isDefaultCandidate);
        return areEqual ? Stream.empty() : others.stream().flatMap(each -> each.names().stream());
    }

    /** Returns the expressions from which a value gets its pool, or nothing if that may be another pool. */
    private Optional<Stream<Mention>> sources(Mention use) {
        String type = graph.body(use.member()).type(use.at()).name();
        if (graph.module().hasSupertype(type, DataSources::isReactive)) {
            return Optional.empty();
        } else if (type.equals(FencingRuntime.DATA_SOURCE)) {
            return Optional.of(Stream.empty());
        }
        Optional<Stream<Mention>> all = inCode(use);
        for (Selected each : injected(use)) {
            all = all.flatMap(known -> BeanSources.of(graph).of(each).map(more -> Stream.concat(more, known)));
        }
        return all;
    }

    /** Returns the beans that Spring may supply as a value. */
    private List<Selected> injected(Mention use) {
        Injections injections = Injections.of(graph);
        TypedBody body = graph.body(use.member());
        List<Selected> found = new ArrayList<>(injections.iterated(use).stream().toList());
        Optional<KnownField> field = ownField(body, use.at());
        int position = graph.parameter(use);
        if (field.isPresent()) {
            found.addAll(injections.into(field.get(), !assigned(field.get()).isEmpty()));
        } else if (position >= 0) {
            found.addAll(injections.into(
                    use.member(), use.member().method().parameters().get(position)));
        } else if (use.at() instanceof Expression.Call call) {
            injections.lookedUp(body, call).ifPresent(found::add);
        }
        return found;
    }

    /** Returns the sources that the code itself gives to a value. */
    private Optional<Stream<Mention>> inCode(Mention use) {
        Member member = use.member();
        TypedBody body = graph.body(member);
        Expression value = use.at();
        List<Expression> same = body.syntax().sources().operands(value);
        if (!same.isEmpty()) {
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
            return ofNew(body, created);
        }
        Optional<KnownField> field = ownField(body, value);
        if (field.isPresent()) {
            return ofField(field.get());
        }
        return value instanceof Expression.Call call ? ofCall(body, call) : ofVariable(use);
    }

    /** A library's getter, such as {@code getJdbcTemplate()}, returns what its object was given. */
    private Optional<KnownField> ownField(TypedBody body, Expression value) {
        if (Trees.isItself(value) || body.syntax().variable(value).isPresent()) {
            return Optional.empty();
        }
        return body.field(value)
                .filter(known -> !(value instanceof Expression.Call)
                        || graph.isApplication(known.in().type().qualifiedName()));
    }

    private Optional<Stream<Mention>> ofNew(TypedBody body, Expression.New created) {
        String type = graph.module().qualified(created.type(), body.member().in());
        // SingleConnectionDataSource wraps a connection, but opens one of its own if it is given a URL.
        boolean connects = DataSources.isWrapper(type) && hasText(body, created.arguments());
        if (connects || Beans.of(graph).isPool(type)) {
            return Optional.empty();
        }
        // A subclass of a template may choose its pool itself. What other objects of it are given must not count.
        Stream<Mention> own = graph.isApplication(type) && Beans.of(graph).isClient(type)
                ? new PoolSetters(graph).givenTo(type).filter(each -> graph.parameter(each) < 0)
                : Stream.empty();
        return arguments(body, created.arguments()).map(each -> Stream.concat(each, own));
    }

    private static boolean hasText(TypedBody body, List<Expression> arguments) {
        return arguments.stream()
                .anyMatch(each -> Names.isTextType(body.type(each).name()));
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
        } else if (Injections.of(graph).lookedUp(body, call).isPresent()) {
            return Optional.of(Stream.empty());
        } else if (body.targets(call).stream()
                .anyMatch(each -> !beans.contains(each) && new PoolSetters(graph).setsOnlyParameters(each))) {
            // One helper often builds the templates or factories of all pools, so its other callers must not count.
            return arguments(body, call.arguments());
        } else if (!body.targets(call).isEmpty()) {
            return BeanSources.of(graph).results(targets(body, call));
        } else if (body.types().isStatic(call) && !isInherited(member, call)) {
            boolean fromUrl = DataSources.connects(call.name()) && hasText(body, call.arguments());
            return fromUrl ? Optional.empty() : arguments(body, call.arguments());
        }
        return arguments(body, call.arguments())
                .map(each -> Stream.concat(
                        each.filter(argument -> body.type(argument.at()).isKnown()),
                        Stream.of(new Mention(member, body.receiver(call)))));
    }

    /** Whether a library's method may be one of this object, as {@code getJdbcTemplate()} is, and no static import. */
    private boolean isInherited(Member caller, Expression.Call call) {
        return call.receiver().isEmpty()
                && (call.arguments().isEmpty() || Beans.of(graph).isClient(caller.className()));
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
        return Optional.of(assigned(known).stream());
    }

    private List<Mention> assigned(KnownField known) {
        String key = known.in().file().path() + "#" + known.qualifiedName();
        return graph.module()
                .shared(Assigned.class, key, () -> new Assigned(findAssigned(known)))
                .values();
    }

    private List<Mention> findAssigned(KnownField known) {
        Usages usages = new Usages(graph.module());
        List<Mention> values = new ArrayList<>();
        known.field().initializer().ifPresent(value -> values.add(new Mention(Member.of(known), value)));
        values.addAll(usages.writes(known));
        StaticType type = new TypeScope(graph.module(), known.in()).resolve(known.field());
        if (Beans.of(graph).isClient(type.content().name())) {
            new GeneratedStores(graph, known).values().forEach(values::add);
        }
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
        return Optional.of(position < 0 ? assigned : Stream.concat(graph.arguments(member, position), assigned));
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

    private Optional<Stream<Mention>> arguments(TypedBody body, List<Expression> arguments) {
        return in(
                body.member(),
                arguments.stream()
                        .filter(each -> !body.type(each).isKnown()
                                || graph.module().hasSupertype(body.type(each).name(), DataSources::mayCarryPool)));
    }

    private static Optional<Stream<Mention>> in(Member member, Stream<Expression> values) {
        return Optional.of(values.map(each -> new Mention(member, each)));
    }
}
