package dev.fencing.java.checks.paths;

import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.flow.state.AllowanceAnnotation;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.DeclaredTransactions;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.jobs.paths.DynamicPools;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.PathWrite;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.jobs.paths.SessionFactories;
import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.libraries.UncertainMatch;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports the code that may send a job's write to another database than that of its lease, where nothing fences it.
 * That is a routing key, a {@code @DS} or the factory of a mapper. Each gets one finding, however many jobs and writes
 * it concerns.
 *
 * <p>A pool that the write's own object is known to have needs no search from the job: see {@link PoolTracer}.
 */
public final class OtherDatabaseCheck {

    /** How sure it is that a write goes to another pool. */
    private enum Certainty {
        CERTAIN,
        /** The code sets a routing key. Its pool is unknown, but the finding is an error. */
        ROUTED,
        /** The finding is only a warning. */
        POSSIBLE
    }

    /** The code that chooses another pool. The allowances of {@code member} apply to it. */
    private record Cause(Member member, String file, Span at, String subject, Certainty certainty) {
        static Cause in(Member member, Span at, String subject, Certainty certainty) {
            return new Cause(member, member.in().file().path(), at, subject, certainty);
        }

        boolean isCertain() {
            return certainty == Certainty.CERTAIN;
        }

        Cause atCall(Member job, Span call) {
            return in(job, call, "This call", certainty).uncertain();
        }

        Cause uncertain() {
            return isCertain() ? new Cause(member, file, at, subject, Certainty.POSSIBLE) : this;
        }
    }

    /**
     * A step on the way down from a job.
     *
     * @param leasePool the names of the lease's pool
     * @param inTransaction whether a transaction may already have its connection, so that a new key has no effect
     */
    private record Visit(PathStep step, Optional<Cause> cause, Set<String> leasePool, boolean inTransaction) {
        Key key() {
            return new Key(step.key(), cause, leasePool, inTransaction);
        }
    }

    private record Key(PathStep.Key step, Optional<Cause> cause, Set<String> leasePool, boolean inTransaction) {}

    private record Found(Cause cause, Member job, PathStep write) {
        Rule rule() {
            return cause.isCertain() ? Rule.UnfencedWrite : Rule.UnverifiableDatabase;
        }
    }

    private record Selection(Known in, Annotation annotation) {}

    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final ProgramIndex module;
    private final Paths paths;
    private @Nullable List<Found> found;

    public OtherDatabaseCheck(OrmAnalysis orm, Paths paths) {
        this.orm = orm;
        this.graph = orm.graph();
        this.module = graph.module();
        this.paths = paths;
    }

    public void check(SourceFile file, FileFindings findings) {
        if (found == null) {
            found = search();
        }
        for (Found each : found) {
            Cause cause = each.cause();
            TableName table = each.write().reach().table().name();
            if (cause.file().equals(file.path())) {
                String message = cause.subject() + (cause.isCertain() ? " sends" : " may send")
                        + " a write of the fenced table " + table + " to another pool than that of the lease of "
                        + each.job().sourceName() + ". A lease fences only its own database.";
                String fix = "Use the epoch predicate for " + table + ", which needs no lease in its database.";
                if (cause.certainty() == Certainty.ROUTED) {
                    findings.addSevere(cause.member(), each.rule(), cause.at(), table, message, fix);
                } else {
                    findings.add(cause.member(), each.rule(), cause.at(), table, message, fix);
                }
            }
            each.write()
                    .own()
                    .flatMap(PathWrite::site)
                    .filter(site -> site.path().equals(file.path()))
                    .ifPresent(site -> findings.add(unfenced(site, each, findings)));
        }
    }

    /** The report must not count such a write as fenced. */
    private static WriteSite unfenced(WriteSite site, Found found, FileFindings findings) {
        for (AllowanceAnnotation allowance : findings.allowances(found.cause().member())) {
            if (allowance.covers(found.write().reach().table().name())) {
                return site.allowed(allowance.reason());
            }
        }
        String rule = found.rule().id();
        return new WriteSite(site.table(), site.kind(), site.path(), site.start(), WriteSite.Status.VIOLATING, rule)
                .passing(true);
    }

    private List<Found> search() {
        List<PathStep> jobs = paths.allSteps()
                .filter(step ->
                        step.reach().reliesOnLease() && paths.start(step).equals(Optional.of(Start.JOB)))
                .toList();
        List<Found> all = new ArrayList<>();
        if (jobs.isEmpty()) {
            return all;
        }
        RoutingKeys keys = new RoutingKeys(orm);
        Set<Key> seen = new HashSet<>();
        for (PathStep first : jobs) {
            Member job = first.member();
            Deque<Visit> pending = new ArrayDeque<>(List.of(new Visit(
                    first, Optional.empty(), leasePool(job), !new FencedJobMethods(graph).keepsTransactions(job))));
            while (!pending.isEmpty()) {
                Visit next = pending.pop();
                if (!seen.add(next.key())) {
                    continue;
                }
                PathStep step = next.step();
                boolean inTransaction = next.inTransaction()
                        || new DeclaredTransactions(graph).of(step.member()).isPresent();
                // A transaction that began on another pool stays there, even if a later choice leads back.
                Optional<Cause> kept = inTransaction ? next.cause().map(Cause::uncertain) : Optional.empty();
                Optional<Cause> cause = ofFactory(step)
                        .or(() -> chosenAt(next, inTransaction, keys))
                        .or(() -> kept);
                if (step.next() instanceof PathStep.Call call) {
                    paths.continuing(call)
                            .forEach(each -> pending.add(new Visit(each, cause, next.leasePool(), inTransaction)));
                } else if (cause.isPresent()) {
                    Cause reported = isInView(cause.get())
                            ? cause.get()
                            : cause.get().atCall(job, first.at().span());
                    all.add(new Found(reported, job, step));
                }
            }
        }
        return all;
    }

    /** A cause in a jar, or in a module that is not checked, is reported at the job. */
    private boolean isInView(Cause cause) {
        return module.files().stream()
                .filter(file -> file.path().equals(cause.file()))
                .flatMap(file -> Known.in(file).stream())
                .map(Member::initializers)
                .anyMatch(orm.scopes()::isChecked);
    }

    /** The annotation of the job itself takes effect before the lease is taken. */
    private Set<String> leasePool(Member job) {
        Set<String> primary = DynamicPools.of(module).primary();
        return selection(job.className(), Optional.of(job))
                .map(each -> Set.of(name(each)))
                .orElse(primary.isEmpty() ? Set.of(DataSources.DYNAMIC_PRIMARY) : primary);
    }

    /** The choice nearest to the write decides: that of the callee's proxy, of this member, or of the callers. */
    private Optional<Cause> chosenAt(Visit visit, boolean inTransaction, RoutingKeys keys) {
        PathStep step = visit.step();
        TypedBody body = graph.body(step.member());
        Optional<Member> callee =
                step.next() instanceof PathStep.Call call ? Optional.of(call.callee()) : Optional.empty();
        List<RoutingKeys.Change> changes = List.of();
        if (step.at() instanceof Expression.Call call && !Trees.isItself(body.receiver(call))) {
            Optional<Selection> selected = selection(body.owner(call), callee);
            if (selected.isPresent()) {
                return ofSelection(selected.get(), callee.orElse(step.member()), visit.leasePool(), inTransaction);
            }
            changes = callee.stream().flatMap(keys::byAdviceOn).toList();
        }
        if (changes.isEmpty()) {
            changes = keys.at(step.member(), step.at()).stream().toList();
        }
        if (changes.isEmpty()) {
            return visit.cause();
        }
        return changes.stream()
                .filter(each -> !keys.isDefault(each, visit.leasePool()))
                .map(RoutingKeys.Change::call)
                .map(call -> Cause.in(call.member(), call.at().span(), "This routing key", Certainty.ROUTED))
                .findFirst();
    }

    private Optional<Cause> ofSelection(
            Selection selection, Member member, Set<String> leasePool, boolean inTransaction) {
        String name = name(selection);
        if (leasePool.equals(Set.of(name))) {
            return Optional.empty();
        }
        // An expression may give any name, and the group "main" has the pool "main_1".
        boolean isCertain = !inTransaction
                && !DynamicPools.of(module).primary().isEmpty()
                && Stream.concat(leasePool.stream(), Stream.of(name)).allMatch(each -> each.matches("[\\w.-]+"))
                && leasePool.stream()
                        .noneMatch(each -> (name + "_").startsWith(each + "_") || each.startsWith(name + "_"));
        return Optional.of(new Cause(
                member,
                selection.in().file().path(),
                selection.annotation().span(),
                "This annotation",
                isCertain ? Certainty.CERTAIN : Certainty.POSSIBLE));
    }

    /**
     * Returns the nearest {@code @DS}. That of a class also applies to the methods that it inherits, even from a
     * library.
     */
    private Optional<Selection> selection(String receiver, Optional<Member> callee) {
        Stream<Selection> onMethods = callee.stream()
                .flatMap(graph::withOverridden)
                .flatMap(each ->
                        each.method().annotations().stream().map(annotation -> new Selection(each.in(), annotation)));
        Stream<String> classes =
                callee.map(each -> Stream.of(each.className(), receiver)).orElseGet(() -> graph.withSubtypes(receiver));
        Stream<Selection> onClasses = classes.flatMap(graph::applicationTypes)
                .flatMap(in -> in.type().annotations().stream().map(annotation -> new Selection(in, annotation)));
        return Stream.concat(onMethods, onClasses)
                .filter(each -> dynamic(each).isPresent())
                .findFirst();
    }

    private String name(Selection selection) {
        Selection own = dynamic(selection).orElseThrow();
        return module.string(own.annotation(), "value", own.in());
    }

    /** Returns the {@code @DS} that an annotation is, or is composed of. */
    private Optional<Selection> dynamic(Selection written) {
        Stream<Selection> parts = module
                .signature(module.qualified(written.annotation().type(), written.in()))
                .stream()
                .flatMap(in -> in.type().annotations().stream().map(each -> new Selection(in, each)));
        return Stream.concat(Stream.of(written), parts)
                .filter(each -> each.annotation().is(Names.simple(DataSources.DYNAMIC_ANNOTATION))
                        && module.names(each.in().file())
                                .possible(module.qualified(each.annotation().type(), each.in()))
                                .anyMatch(DataSources.DYNAMIC_ANNOTATION::equals))
                .findFirst();
    }

    private Optional<Cause> ofFactory(PathStep step) {
        return factories(step)
                .filter(each -> each.isOnOtherPool() != UncertainMatch.NEVER)
                .map(each -> Cause.in(
                        Member.initializers(each.in()), each.at(), "The factory " + each.name(), Certainty.POSSIBLE))
                .findFirst();
    }

    /** Returns the factories of the entity that a step changes, or else of the object that it calls. */
    private Stream<SessionFactories.Factory> factories(PathStep step) {
        SessionFactories factories = SessionFactories.of(graph);
        Member member = step.member();
        List<Entity> changed = !factories.areDeclared() || step.own().isEmpty()
                ? List.of()
                : orm.changesIn(member).stream()
                        .filter(site -> site.at().span().equals(step.at().span()))
                        .flatMap(site ->
                                orm
                                        .changed(member, site)
                                        .getOrDefault(step.reach().table(), List.of())
                                        .stream())
                        .toList();
        if (changed.isEmpty() && step.at() instanceof Expression.Call call) {
            return factories.of(graph.body(member).owner(call)).stream();
        }
        return changed.stream().flatMap(entity -> factories.ofChange(member, entity.className()).stream());
    }
}
