package dev.fencing.java.checks.jobs;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.claims.ClaimAnalysis;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.entities.EntityChanges;
import dev.fencing.java.jobs.entities.EntityChanges.Site;
import dev.fencing.java.jobs.entities.LockingLoads;
import dev.fencing.java.jobs.entities.NonJobUpdates;
import dev.fencing.java.jobs.entities.ObjectChange;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.DeclaredTransactions;
import dev.fencing.java.jobs.execution.HandlerMethods;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.JobThreadCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.TransactionalAnnotation;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.libraries.EntityLocking;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.mapping.FencedEntities;
import dev.fencing.java.program.mapping.VersionedEntities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.reporting.earlier.EarlierPlaces;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.reporting.file.MethodWrites;
import dev.fencing.java.reporting.fixes.OrmMessages;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.FencedTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports a job that changes an entity with neither a row lock nor a version, while a non-job writer may change the
 * same row. The lease excludes only other runs of the job.
 */
final class LostUpdateCheck {

    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final JobThreadCode thread;
    private final NonJobUpdates writers;
    private final Paths paths;
    private final MethodWrites writes;
    private final WritingCode effects;
    private final DetachedEntities detached;
    private final EntityChanges throughWriters;
    private final Map<FencedTable, List<Member>> requests = new HashMap<>();
    private @Nullable Set<Member> aboveWriters;

    LostUpdateCheck(OrmAnalysis orm, Paths paths, MethodWrites writes, ClaimAnalysis claims) {
        this.paths = paths;
        this.writes = writes;
        this.effects = new WritingCode(orm, writes);
        this.detached = new DetachedEntities(orm, effects, claims);
        this.orm = orm;
        this.graph = orm.graph();
        this.throughWriters = orm.changes().throughWriters();
        this.thread = new JobThreadCode(graph);
        this.writers = new NonJobUpdates(graph, orm.changes());
    }

    /** Reports only the first change to each table, because one lock or version corrects them all. */
    void check(Member member, FileFindings findings) {
        Set<FencedTable> reported = new HashSet<>();
        List<Site> sites = changesIn(member).stream()
                .filter(site -> site.origin().source() == ObjectChange.Source.MANAGED)
                .toList();
        for (Site site : sites) {
            for (Entity entity : orm.changes().affected(site.origin().change())) {
                for (FencedTable table : overwritten(entity, site.origin().change())) {
                    if (!reported.contains(table) && isExposed(member, site, entity)) {
                        undoneWriter(member, site, entity, table).ifPresent(writer -> {
                            reported.add(table);
                            Finding finding = problem(site, entity, table, writer)
                                    .replacing(otherChanges(member, sites, site, table))
                                    .in(member.in().file());
                            findings.add(
                                    findings.allowances(member), finding.advising(fix(member, sites, entity, table)));
                        });
                    }
                }
            }
        }
    }

    /** A stored baseline may have the entry of any other change, which then accepts the finding too. */
    private Stream<CallPaths.Write> otherChanges(Member member, List<Site> sites, Site reported, FencedTable table) {
        return sites.stream()
                .filter(each -> !each.at().span().equals(reported.at().span()))
                .filter(each -> orm.changed(member, each).getOrDefault(table, List.of()).stream()
                        .anyMatch(FencedEntities::updatesDynamically))
                .map(each -> new EarlierPlaces(graph.module())
                        .ofCode(
                                Rule.UnlockedRead,
                                member,
                                each.at().span(),
                                table.name().toString()));
    }

    /** A non-job writer answers for its change of a parameter, but only the caller knows how that entity was read. */
    private List<Site> changesIn(Member member) {
        if (aboveWriters == null) {
            aboveWriters = Links.of(graph)
                    .above(graph.inFilesWith("NonJobWriter")
                            .filter(each -> orm.changesIn(each).stream()
                                    .anyMatch(site -> site.origin().source() == ObjectChange.Source.PARAMETER)));
        }
        // A member's own change comes first, so that its finding stays where a baseline knows it.
        Comparator<Site> inOrder =
                Comparator.comparingInt(site -> site.at().span().start());
        List<Site> passed = aboveWriters.contains(member) ? throughWriters.in(member) : List.of();
        return Stream.concat(
                        orm.changesIn(member).stream().sorted(inOrder),
                        passed.stream().sorted(inOrder))
                .toList();
    }

    /** Returns a non-job writer or a request whose edit a change can undo. */
    private Optional<Member> undoneWriter(Member member, Site site, Entity entity, FencedTable table) {
        ColumnConflicts conflicts = conflicts(entity, table);
        Predicate<Member> edits = writer -> conflicts.mayEdit(writer) || writesIndirectly(writer, table);
        Optional<Member> any = writers.among(requests(table), edits).or(() -> writers.of(entity, table, edits));
        return any.isPresent() && FencedEntities.updatesDynamically(entity) && conflicts.canWriteOnlyChanges()
                ? ofSameColumn(member, site, conflicts)
                : any;
    }

    /** A trigger or a foreign key can change a row of the table when another table is written. */
    private boolean writesIndirectly(Member writer, FencedTable table) {
        return Links.of(graph).below(List.of(writer)).stream()
                .flatMap(each -> paths.steps(each).stream())
                .flatMap(step -> step.own().stream())
                .anyMatch(write ->
                        write.indirection().isPresent() && write.reach().table().equals(table));
    }

    private ColumnConflicts conflicts(Entity entity, FencedTable table) {
        return new ColumnConflicts(orm, writes, effects, entity, table);
    }

    private Optional<Member> ofSameColumn(Member member, Site site, ColumnConflicts conflicts) {
        return conflicts.writer(site.origin().change(), jobsAt(member, site).toList(), requests(conflicts.table()));
    }

    /** A lock needs a transaction, which can undo the healthy rows of a run or wait for itself. So none is advised. */
    private Fix fix(Member member, List<Site> sites, Entity entity, FencedTable table) {
        ColumnConflicts conflicts = conflicts(entity, table);
        boolean differInColumns = !FencedEntities.updatesDynamically(entity)
                && conflicts.canWriteOnlyChanges()
                && sites.stream()
                        .filter(site ->
                                orm.changes().affected(site.origin().change()).contains(entity))
                        .allMatch(site -> ofSameColumn(member, site, conflicts).isEmpty());
        return differInColumns
                ? Fix.shared(
                        OrmMessages.updateDynamically(entity) + " Each then writes only the columns that it changes.")
                : Fix.NONE;
    }

    /** Returns the handlers that write a table because of its {@code requestsMayWrite}. */
    private List<Member> requests(FencedTable table) {
        return table.requestsMayWrite() ? requests.computeIfAbsent(table, this::findRequests) : List.of();
    }

    private List<Member> findRequests(FencedTable table) {
        HandlerMethods handlers = HandlerMethods.of(graph);
        return paths.reachingWrites().stream()
                .filter(each -> handlers.contains(each) && paths.tables(each).contains(table))
                .sorted(Paths.MEMBER_ORDER)
                .toList();
    }

    private Stream<Member> jobsAt(Member member, Site site) {
        return Stream.concat(thread.jobsAt(member, site.at()).stream(), workersAt(member, site.at()).stream());
    }

    /** A change to a collection writes other rows, and a table with an epoch column needs a locked load anyway. */
    private List<FencedTable> overwritten(Entity entity, ObjectChange change) {
        boolean writesRow = entity.tracked()
                && change.attribute().filter(Attribute::isCollection).isEmpty()
                && !new VersionedEntities(graph.module()).isVersioned(entity.className());
        return orm.entities().fenced(entity.rows()).stream()
                .filter(table -> writesRow && !table.hasEpochColumn())
                .toList();
    }

    private boolean isExposed(Member member, Site site, Entity entity) {
        TypedBody body = graph.body(member);
        boolean reloaded = new LockingLoads(graph.module())
                .reloaded(body)
                .anyMatch(each -> each.span().end() < site.at().span().start()
                        && orm.entities().of(body.type(each).name()).contains(entity));
        return !reloaded
                && !detached.isDetachedBefore(body, site.at(), entity)
                && jobsAt(member, site)
                        .filter(job -> Stream.of(job, member).noneMatch(this::isSerializable))
                        .anyMatch(job -> !detached.isNeverFlushed(member, job));
    }

    /** Returns the nearest methods that run some code under the claim of a claim table. */
    private List<Member> workersAt(Member member, Expression code) {
        List<Member> workers = new ArrayList<>();
        if (orm.declarations().claims().isEmpty()) {
            return workers;
        }
        Worklist<Mention> places = Worklist.byIdentity(new Mention(member, code), Mention::at);
        for (Mention place : places) {
            if (JobCode.of(graph.module()).holdsClaimAt(place.member(), place.at())) {
                workers.add(place.member());
            } else if (!JobCode.isNonJobWriter(place.member()) && !isSerializable(place.member())) {
                Links.of(graph).to(place.member()).stream()
                        .filter(Links.Link::certain)
                        .forEach(link -> places.add(new Mention(link.caller(), link.call())));
            }
        }
        return workers;
    }

    /** The level is set by an annotation, or by a call such as {@code withIsolation}. */
    private boolean isSerializable(Member member) {
        return graph.body(member).syntax().calls().stream()
                        .flatMap(call -> call.arguments().stream())
                        .anyMatch(each -> Trees.nameOf(each).endsWith(EntityLocking.SERIALIZABLE))
                || new DeclaredTransactions(graph)
                        .of(member)
                        .filter(TransactionalAnnotation::isSerializable)
                        .isPresent();
    }

    private Problem problem(Site site, Entity entity, FencedTable table, Member writer) {
        String name = entity.in().type().name();
        return new Problem(
                Rule.UnlockedRead,
                site.at().span(),
                Optional.of(table.name().toString()),
                "A job changes this " + name + " without a lock or a version, so it undoes what the "
                        + (requests(table).contains(writer) ? "request handler " : "@NonJobWriter ")
                        + writer.sourceName() + " commits between the job's read and its write.",
                Optional.empty());
    }
}
