package dev.fencing.java.checks.results;

import dev.fencing.finding.JavaPlace.Permission;
import dev.fencing.finding.Rule;
import dev.fencing.java.checks.entities.EntityLoads;
import dev.fencing.java.flow.models.orm.EntityQueries;
import dev.fencing.java.flow.queries.AnnotationSql;
import dev.fencing.java.flow.state.CallSite;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.paths.JobConnections;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.jobs.summaries.RowAccess;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.Operation.Language;
import dev.fencing.java.program.assumptions.Assumptions;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.cfg.Taint;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reports a fenced update that stores a value computed from a read which neither locked nor stamped the row. */
public final class UnlockedReadCheck {

    /** A call whose arguments at the given positions were computed from a read of the table. */
    private record TaintedCall(Callee callee, List<Integer> arguments, TableName table) {}

    private final Declarations declarations;
    private final EntityQueries queries;
    private final EntityLoads entities;
    private final MethodSummaries summaries;
    private final UpdateKeys keys;
    private final JobConnections jobs;
    private final Fixpoint<Callee, RowAccess> ofCallees = new Fixpoint<>(this::accessesIn);
    private final Fixpoint<TaintedCall, Boolean> storing = new Fixpoint<>(call -> Set.of(storesArgument(call)));
    private final Fixpoint<Callee, Boolean> updating = new Fixpoint<>(this::mayStoreIn);
    private final Fixpoint<Callee, Boolean> outsideJobs = new Fixpoint<>(this::storesOutsideJobsIn);

    public UnlockedReadCheck(OrmAnalysis orm, EntityQueries queries, MethodSummaries summaries) {
        this.declarations = orm.declarations();
        this.queries = queries;
        this.entities = new EntityLoads(orm);
        this.summaries = summaries;
        this.keys = new UpdateKeys(orm.graph().module(), declarations, summaries);
        this.jobs = new JobConnections(orm.graph(), orm.scopes());
    }

    public List<Problem> check(MethodState body) {
        boolean writes = body.place().permission() instanceof Permission.FencedWrite
                || body.calls().values().stream().anyMatch(summaries::sharesClaim);
        // No assumption changes this finding, and it is expensive to find.
        if (!writes || body.code().isEmpty() || Assumptions.of(body.module()).isTrial() || !mayStore(body)) {
            return List.of();
        }
        List<Problem> problems = new ArrayList<>();
        Set<TableName> locked = new HashSet<>();
        Map<TableName, Set<String>> written = body.callsInOrder().stream()
                .flatMap(call -> accesses(body, call).stream())
                .filter(access ->
                        !access.columns().isEmpty() || !access.stored().isEmpty())
                .collect(Collectors.groupingBy(
                        RowAccess::table,
                        Collectors.flatMapping(access -> access.columns().stream(), Collectors.toSet())));
        for (Expression call : body.callsInOrder()) {
            Set<TableName> seen = new HashSet<>();
            for (RowAccess access : accesses(body, call)) {
                if (access.locks()) {
                    locked.add(access.table());
                } else if (!locked.contains(access.table())
                        && written.containsKey(access.table())
                        && !readsOnlyKeys(body, access)
                        && seen.add(access.table())) {
                    Set<Span> values =
                            valuesRead(body, call, access.table(), written.getOrDefault(access.table(), Set.of()));
                    stores(body, Set.of(), values, access.table())
                            .forEach(write -> problems.add(problem(body, write, access.table())));
                }
            }
        }
        return problems;
    }

    /** As in {@code SELECT id FROM hotel}. An update that selects its row by these columns compares them again. */
    private boolean readsOnlyKeys(MethodState body, RowAccess read) {
        return !read.selected().isEmpty()
                && body.callsInOrder().stream()
                        .flatMap(call -> accesses(body, call).stream())
                        .filter(each -> each.table().equals(read.table())
                                && !each.stored().isEmpty())
                        .allMatch(update -> update.keyColumns().containsAll(read.selected()));
    }

    /**
     * Whether {@link #stores} can find a call for any value. This evaluates only the callees that share the claim,
     * while the search for reads evaluates all.
     */
    private boolean mayStore(MethodState body) {
        return body.callsInOrder().stream()
                .anyMatch(call -> storesValues(direct(body, call).stream())
                        || body.site(call)
                                .filter(summaries::sharesClaim)
                                .flatMap(CallSite::callee)
                                .filter(callee -> storesValues(annotated(body, callee))
                                        || updating.get(callee).contains(true))
                                .isPresent());
    }

    private Set<Boolean> mayStoreIn(Callee callee) {
        return Set.of(summaries.bodies(callee).stream().anyMatch(this::mayStore));
    }

    private static boolean storesValues(Stream<RowAccess> accesses) {
        return accesses.anyMatch(access -> !access.stored().isEmpty());
    }

    /**
     * Returns the expressions that give the values of a read. Of an entity, only the attributes that are written back
     * count: its key may be used to fetch the new values from elsewhere.
     */
    private Set<Span> valuesRead(MethodState body, Expression read, TableName table, Set<String> written) {
        if (!entities.isEntity(body, read, table)) {
            List<MethodState> loaders = site(body, read).callee().map(summaries::bodies).orElse(List.of()).stream()
                    .filter(callee ->
                            callee.callsInOrder().stream().anyMatch(call -> entities.isEntity(callee, call, table)))
                    .toList();
            boolean matters = loaders.isEmpty()
                    || loaders.stream()
                            .anyMatch(callee -> entities.getters(callee, table, written)
                                    .findAny()
                                    .isPresent());
            return matters ? Set.of(read.span()) : Set.of();
        }
        Taint loaded = new Taint(body.code().get(0), Set.of(), Set.of(read.span()));
        return entities.getters(body, table, written)
                .map(Expression::span)
                .filter(loaded::reaches)
                .collect(Collectors.toSet());
    }

    private static CallSite site(MethodState body, Expression call) {
        return Objects.requireNonNull(body.calls().get(call));
    }

    private Problem problem(MethodState body, Expression write, TableName table) {
        String message = "This write stores a value computed from an unlocked read of " + table
                + ", so an update between the two is lost.";
        // A lock needs a transaction, which changes where the job commits. The rule's page gives the choices.
        Problem problem =
                new Problem(Rule.UnlockedRead, write.span(), Optional.of(table.toString()), message, Optional.empty());
        // A fenced job's stale run commits nothing. The lost update is then a healthy writer's, if there is one.
        return storesOutsideJobs(body, write) ? problem.severe() : problem;
    }

    /** Whether a call may store a value in a transaction that no job's lease fences. */
    private boolean storesOutsideJobs(MethodState body, Expression call) {
        Optional<Callee> callee = body.site(call).filter(summaries::sharesClaim).flatMap(CallSite::callee);
        boolean isStatement = storesValues(direct(body, call).stream())
                || callee.filter(each -> storesValues(annotated(body, each))).isPresent();
        if (isStatement) {
            return body.place()
                    .member()
                    .filter(member -> jobs.cover(member, call))
                    .isEmpty();
        }
        return callee.filter(each -> outsideJobs.get(each).contains(true)).isPresent();
    }

    private Set<Boolean> storesOutsideJobsIn(Callee callee) {
        return Set.of(summaries.bodies(callee).stream()
                .anyMatch(body -> body.callsInOrder().stream().anyMatch(call -> storesOutsideJobs(body, call))));
    }

    private List<RowAccess> direct(MethodState body, Expression call) {
        return body.executedBy(call).stream()
                .flatMap(each -> accesses(body, each.use()))
                .toList();
    }

    private List<RowAccess> accesses(MethodState body, Expression call) {
        CallSite site = site(body, call);
        if (site.owner().equals(FencingRuntime.READ) || ManagedEntities.isLockedLoad(site.owner())) {
            return declarations.fenced().stream()
                    .map(table -> RowAccess.read(table.name(), true))
                    .toList();
        }
        List<RowAccess> loads = entities.of(body, call, site);
        if (!loads.isEmpty()) {
            return loads;
        }
        // Any string argument is recorded as possible SQL, even a key.
        return site.callee()
                .filter(callee -> direct(body, call).isEmpty())
                .map(callee -> Stream.concat(annotated(body, callee), ofCallees.get(callee).stream())
                        .toList())
                .orElseGet(() -> direct(body, call));
    }

    private Set<RowAccess> accessesIn(Callee callee) {
        return summaries.bodies(callee).stream()
                .flatMap(body -> body.callsInOrder().stream().flatMap(call -> accesses(body, call).stream()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Returns the calls that store in the table a value which is computed from some variables or reads. */
    private List<Expression> stores(MethodState body, Set<String> variables, Set<Span> reads, TableName table) {
        Statement code = body.code().get(0);
        Taint taint = new Taint(code, variables, reads);
        return body.callsInOrder().stream()
                .filter(call -> stores(body, call, taint, table))
                .filter(call -> stores(body, call, new Taint(code, variables, reads, usesOfKeys(body, call)), table))
                .toList();
    }

    /** A row's key cannot be outdated, so nothing is lost in {@code store(row.id(), roomsOf(row.id()))}. */
    private Set<Span> usesOfKeys(MethodState body, Expression write) {
        Set<String> texts = keys.ofCall(body, write).orElse(Set.of());
        return Trees.find(body.code().get(0), Expression.class)
                .filter(each -> texts.contains(SourceText.compact(body.file(), each.span())))
                .map(Expression::span)
                .collect(Collectors.toSet());
    }

    private boolean stores(MethodState body, Expression call, Taint taint, TableName table) {
        return storesInCallee(body, call, taint, table)
                || direct(body, call).stream().anyMatch(access -> access.overwrites(table, taint::reaches));
    }

    private boolean storesInCallee(MethodState body, Expression expression, Taint taint, TableName table) {
        Optional<Callee> callee =
                body.site(expression).filter(summaries::sharesClaim).flatMap(CallSite::callee);
        Optional<Method> method = callee.flatMap(body.module().methods()::declaration);
        if (method.isEmpty() || !(expression instanceof Expression.Call call)) {
            return false;
        }
        List<Parameter> parameters = method.get().parameters();
        List<Integer> tainted = IntStream.range(
                        0, Math.min(parameters.size(), call.arguments().size()))
                .filter(i -> taint.reaches(call.arguments().get(i).span()))
                .boxed()
                .toList();
        List<Span> bound = tainted.stream().map(i -> parameters.get(i).span()).toList();
        return !tainted.isEmpty()
                && (storing.get(new TaintedCall(callee.orElseThrow(), tainted, table))
                                .contains(true)
                        || annotated(body, callee.get()).anyMatch(access -> access.overwrites(table, bound::contains)));
    }

    private boolean storesArgument(TaintedCall call) {
        return summaries.bodies(call.callee()).stream().anyMatch(body -> {
            Stream<String> names = call.arguments().stream().map(MethodSummaries.parameterNames(body)::get);
            return !stores(body, names.collect(Collectors.toSet()), Set.of(), call.table())
                    .isEmpty();
        });
    }

    private Stream<RowAccess> annotated(MethodState caller, Callee callee) {
        return AnnotationSql.of(caller.module(), callee).stream().flatMap(use -> accesses(caller, use));
    }

    private Stream<RowAccess> accesses(MethodState body, SqlUse use) {
        return RowAccess.of(
                use,
                body.module().sql(),
                name -> use.language() == Language.ENTITIES ? queries.table(name) : declarations.fenced(name))
                .stream();
    }
}
