package dev.fencing.java.checks.paths;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.jobs.spring.SpringModel;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the calls that change the thread-local key by which a routing {@code DataSource} chooses its pool.
 *
 * <pre>{@code
 * Tenants.use(tenant);   // the lease was taken before, in the default database
 * try { stock.set(count); } finally { Tenants.clear(); }
 * }</pre>
 *
 * <p>Calls count in the order of the text, whatever their conditions. So the result is not certain.
 */
final class RoutingKeys {

    /** A call that sets the key to {@code key}, or else clears or restores it. */
    record Change(Mention call, Optional<Mention> key) {}

    /** How many levels of helpers are searched for a change. */
    private static final int MAX_DEPTH = 100;

    private final CallGraph graph;
    private final ProgramIndex module;
    private final Map<Member, Set<Span>> direct = new HashMap<>();
    private final Set<Member> changing;
    private final boolean hasOwnRouter;
    private final Set<String> defaultKeys = new HashSet<>();
    private final Map<Member, List<Change>> changes = new HashMap<>();

    RoutingKeys(OrmAnalysis orm) {
        this.graph = orm.graph();
        this.module = graph.module();
        Stream<Mention> holders = module.mentions()
                .find(DataSources.DYNAMIC_KEY)
                .filter(use -> graph.body(use.member())
                        .types()
                        .named(use.at())
                        .flatMap(module::type)
                        .isEmpty());
        List<KnownField> keyFields = keyFields(orm).toList();
        this.hasOwnRouter = !keyFields.isEmpty();
        Stream.concat(keyFields.stream().flatMap(new Usages(module)::aliases), holders)
                .forEach(this::addDirectChanges);
        this.changing = Links.of(graph).above(direct.keySet().stream());
        graph.calling(DataSources.SET_DEFAULT_TARGET).forEach(this::addDefaultKeys);
    }

    /** Returns the change that is in force at some code, if its own member makes one. */
    Optional<Change> at(Member member, Expression code) {
        TypedBody body = graph.body(member);
        List<Change> earlier = new ArrayList<>(in(member, 0).stream()
                .filter(each -> each.call().at().span().end() <= code.span().start())
                .toList());
        // A helper may set the key around a callback, as in Tenants.runAs(tenant, () -> stock.set(count)).
        body.syntax()
                .enclosingClosures(code)
                .flatMap(body.syntax()::withUses)
                .flatMap(closure -> body.syntax().consumer(closure).stream())
                .forEach(call -> body.targets(call).stream()
                        .flatMap(helper -> settings(helper).limit(1))
                        .forEach(each -> earlier.add(seenFrom(member, call, each))));
        return earlier.stream()
                .max(Comparator.comparingInt(each -> each.call().at().span().start()));
    }

    /** Returns the changes with which advice around a method may choose another pool for a write. */
    Stream<Change> byAdviceOn(Member method) {
        return changing.stream()
                .filter(advice -> SpringModel.isAdvice(advice)
                        && !routesReads(advice)
                        && SpringModel.mayAdvise(graph, advice, method))
                .sorted(Paths.MEMBER_ORDER)
                .flatMap(this::settings)
                .map(each -> constant(each.key().orElseThrow()).isPresent()
                        ? each
                        : new Change(each.call(), defaultKeyOn(method).or(each::key)));
    }

    /** Whether a change leads back to the pool of the lease. The primary names are those of dynamic-datasource. */
    boolean isDefault(Change change, Set<String> primary) {
        return change.key().isEmpty()
                || constant(change.key().get())
                        .filter(key -> defaultKeys.contains(key) || (!hasOwnRouter && primary.contains(key)))
                        .isPresent();
    }

    /** Advice takes a computed key from an annotation, such as {@code @Pool(MAIN)}. */
    private Optional<Mention> defaultKeyOn(Member method) {
        Set<String> seen = new HashSet<>();
        return graph.annotations(method).stream()
                .filter(each ->
                        seen.add(each.type()) && graph.isApplication(module.qualified(each.type(), method.in())))
                .flatMap(each -> each.values().values().stream())
                .map(value -> new Mention(method, value))
                .filter(value -> constant(value).filter(defaultKeys::contains).isPresent())
                .findFirst();
    }

    private boolean routesReads(Member advice) {
        return graph.body(advice).syntax().calls().stream().anyMatch(call -> DataSources.asksForReadOnly(call.name()));
    }

    private Stream<Change> settings(Member member) {
        return in(member, 0).stream().filter(each -> each.key().isPresent());
    }

    /** Returns the changes that a member makes, itself or through a callee that leaves the key changed. */
    private List<Change> in(Member member, int depth) {
        if (!changing.contains(member) || changes.containsKey(member)) {
            return changes.getOrDefault(member, List.of());
        }
        // This entry ends a recursion.
        changes.put(member, List.of());
        TypedBody body = graph.body(member);
        List<Change> found = new ArrayList<>();
        for (Expression.Call call : body.syntax().calls()) {
            if (direct.getOrDefault(member, Set.of()).contains(call.span())) {
                found.add(change(
                        member, call, call.arguments().stream().findFirst().map(key -> new Mention(member, key))));
            }
            for (Member callee : body.targets(call)) {
                if (depth < MAX_DEPTH) {
                    lasting(in(callee, depth + 1)).ifPresent(each -> found.add(seenFrom(member, call, each)));
                } else if (changing.contains(callee)) {
                    // A callee that is not searched may set any key.
                    found.add(change(member, call, Optional.of(new Mention(member, call))));
                }
            }
        }
        changes.put(member, found);
        return found;
    }

    /** Returns the change that a method leaves to its caller. One that sets a key and clears it again leaves none. */
    private static Optional<Change> lasting(List<Change> inMethod) {
        boolean setsKey = inMethod.stream().anyMatch(each -> each.key().isPresent());
        return inMethod.stream()
                .reduce((earlier, later) -> later)
                .filter(last -> last.key().isPresent() || !setsKey);
    }

    private Change seenFrom(Member caller, Expression.Call call, Change inCallee) {
        int position = inCallee.key().map(graph::parameter).orElse(-1);
        boolean isPassed = position >= 0 && position < call.arguments().size();
        return change(
                caller,
                call,
                isPassed ? Optional.of(new Mention(caller, call.arguments().get(position))) : inCallee.key());
    }

    /** A {@code finally} block puts the earlier key back. */
    private Change change(Member member, Expression.Call call, Optional<Mention> key) {
        boolean restores = graph.body(member)
                .syntax()
                .nodes(Statement.Try.class)
                .flatMap(each -> each.last().stream())
                .anyMatch(block -> block.span().contains(call.span()));
        return new Change(
                new Mention(member, call), key.filter(each -> !restores && !Trees.isLiteral(each.at(), "null")));
    }

    private Stream<KnownField> keyFields(OrmAnalysis orm) {
        List<String> names = DataSources.ROUTING_METHODS.stream()
                .filter(name -> !(name.equals(DataSources.TENANT_METHOD) && isTenantOnlyColumn(orm)))
                .toList();
        List<Member> routers = names.stream()
                .flatMap(graph::inFilesWith)
                .filter(each ->
                        graph.body(each).syntax().nodes(Method.class).anyMatch(method -> names.contains(method.name())))
                .toList();
        return Links.of(graph).below(routers).stream()
                .map(graph::body)
                .flatMap(body -> body.syntax().expressions().stream().flatMap(each -> body.field(each).stream()))
                .filter(known -> known.field().type().endsWith("ThreadLocal"));
    }

    /** With {@code @TenantId}, all tenants share one database, unless a provider gives each its own connections. */
    private boolean isTenantOnlyColumn(OrmAnalysis orm) {
        return Entities.of(module).all().stream()
                        .flatMap(entity -> orm.entities().attributes(entity).stream())
                        .anyMatch(each -> each.annotation("TenantId").isPresent())
                && module.files().stream().noneMatch(file -> SourceText.contains(file, DataSources.TENANT_CONNECTIONS));
    }

    /**
     * Adds the calls that change the holder of the key, such as {@code KEY.set(name)} or {@code KEY.get().push(name)}.
     */
    private void addDirectChanges(Mention holder) {
        BodySyntax syntax = graph.body(holder.member()).syntax();
        syntax.withUses(holder.at())
                .flatMap(each -> syntax.calledOn(each).stream())
                .map(syntax::lastOfChain)
                .filter(call -> Containers.mutates(call.name()))
                .forEach(call -> direct.computeIfAbsent(holder.member(), key -> new HashSet<>())
                        .add(call.span()));
    }

    /** Adds each key that stands before the default pool in a call, as in {@code targets.put(MAIN, main)}. */
    private void addDefaultKeys(Member setUp) {
        List<Mention> pools = graph.body(setUp).syntax().calls().stream()
                .filter(call -> call.name().equals(DataSources.SET_DEFAULT_TARGET))
                .flatMap(call -> call.arguments().stream())
                .map(pool -> new Mention(setUp, pool))
                .toList();
        Function<Mention, Stream<Mention>> passed = each ->
                graph.parameter(each) < 0 ? Stream.empty() : graph.arguments(each.member(), graph.parameter(each));
        for (Mention pool : Worklist.closure(pools, passed)) {
            SourceFile file = pool.member().in().file();
            for (Expression.Call call : graph.body(pool.member()).syntax().calls()) {
                List<Expression> arguments = call.arguments();
                for (int i = 1; i < arguments.size(); i++) {
                    if (file.written(arguments.get(i).span())
                            .equals(file.written(pool.at().span()))) {
                        constant(new Mention(pool.member(), arguments.get(i - 1)))
                                .ifPresent(defaultKeys::add);
                    }
                }
            }
        }
    }

    /** Returns a constant string, or the name of an enum's constant. */
    private Optional<String> constant(Mention key) {
        TypedBody body = graph.body(key.member());
        // Pool.MAIN.name() stands for Pool.MAIN.
        Expression written =
                key.at() instanceof Expression.Call call && call.arguments().isEmpty() ? body.receiver(call) : key.at();
        Expression value = body.syntax().inlined(written);
        if (body.syntax().variable(value).isPresent()) {
            return Optional.empty();
        }
        return body.field(value)
                .filter(known -> known.in().isEnum())
                .map(known -> known.field().name())
                .or(() -> module.strings(value, key.member().in()).stream().findFirst());
    }
}
