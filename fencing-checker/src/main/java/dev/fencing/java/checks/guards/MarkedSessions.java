package dev.fencing.java.checks.guards;

import dev.fencing.finding.WriteSite;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.jobs.execution.Placements;
import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.jobs.execution.ProxyPassage;
import dev.fencing.java.jobs.execution.ProxyTracer;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sqlrules.result.UnmarkedWriters;
import java.io.Writer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells whether a write can reach the database in a session that has neither presented an epoch nor declared itself a
 * non-job writer. It proves nothing: a mark anywhere in a method counts for all of that method.
 */
public final class MarkedSessions implements UnmarkedWriters {

    private static final Pattern NON_JOB = Pattern.compile("(?i)fencing[._]non_job");
    private static final Pattern EPOCH = Pattern.compile("(?i)fencing[._]epoch");

    /**
     * A method on the way up from a write.
     *
     * @param lacksMark false while the job or non-job writer that the paths have found is still ahead
     */
    private record Visit(Member member, boolean lacksMark) {}

    private final CallGraph graph;
    private final ProgramIndex module;
    private final Map<String, SourceFile> files = new HashMap<>();
    private final Set<Member> writing = new HashSet<>();
    private final Map<Map.Entry<Member, Boolean>, Boolean> marking = new HashMap<>();

    /** @param writes all writes of the program */
    public MarkedSessions(ProgramIndex module, List<WriteSite> writes) {
        this.module = module;
        this.graph = CallGraph.of(module);
        module.files().forEach(file -> files.put(file.path(), file));
        writes.forEach(site -> around(site).forEach(writing::add));
    }

    @Override
    public Optional<Writer> unmarked(WriteSite site, Optional<String> mapperMethod, boolean epochIsEnough) {
        return mapperMethod
                .map(id -> graph.declared(Names.parent(id), Names.simple(id)).stream()
                        .filter(each -> !each.isCompiled()))
                .orElseGet(() -> around(site))
                .filter(member -> (mapperMethod.isEmpty() && leavesThread(member, site))
                        || hasUnmarkedPath(
                                new Visit(
                                        member,
                                        site.cover() != WriteSite.Cover.JOB
                                                && (!site.isOfNonJobWriter() || !hasProxies())),
                                epochIsEnough))
                .findFirst()
                .map(member -> new Writer(
                        KotlinLibrary.sourceName(member.fullName()),
                        member.in().file().path(),
                        member.in().file().path().equals(site.path())
                                ? site.start()
                                : member.method().span().start()));
    }

    private boolean hasUnmarkedPath(Visit writer, boolean epochIsEnough) {
        ProxyTracer proxies = ProxyTracer.of(graph);
        Worklist<Visit> pending = Worklist.of(List.of(writer));
        for (Visit next : pending) {
            Member member = next.member();
            if (marksItself(member, epochIsEnough)) {
                continue;
            }
            boolean isAnnotated = isAnnotated(member, epochIsEnough);
            boolean lacksMark = next.lacksMark() || isAnnotated;

            if (lacksMark && beginsUnmarked(member, isAnnotated)) {
                return true;
            }
            for (Links.Link link : Links.of(graph).to(member)) {
                ProxyPassage passage = proxies.ofLink(link);
                if (isAnnotated && passage == ProxyPassage.ALWAYS) {
                    continue;
                }
                // A mark belongs to a thread, so that of a caller does not reach an asynchronous callee.
                if (lacksMark && changesThread(link, passage)) {
                    return true;
                }
                pending.add(new Visit(link.caller(), lacksMark));
            }
        }
        return false;
    }

    /** Whether a framework may call a method, and no proxy then marks the session. */
    private boolean beginsUnmarked(Member member, boolean isAnnotated) {
        boolean isUncalled = Links.of(graph).to(member).isEmpty();
        if (isAnnotated) {
            return (isUncalled || new FencedJobMethods(graph).isLifecycleCallback(member))
                    && ProxyTracer.of(graph).ofEntry(member) != ProxyPassage.ALWAYS;
        }
        return isUncalled
                || (member.hasBody() && EntryPoints.of(graph).of(member).isPresent());
    }

    private boolean changesThread(Links.Link link, ProxyPassage passage) {
        Placements placements = Placements.of(graph);
        return (link.places().contains(Placement.ELSEWHERE) && !setsMark(link.caller(), true))
                || (passage.mayPass()
                        && placements.of(link.callee()).stream()
                                .anyMatch(place -> placements.leavesThread(link.callee(), place)));
    }

    /** Returns the method that contains a write or, for the SQL of a field, those that use the field. */
    private Stream<Member> around(WriteSite site) {
        SourceFile file = files.get(site.path());
        Span at = new Span(site.start(), site.start());
        if (file == null) {
            return Stream.empty();
        }
        Optional<KnownField> field = Known.in(file).stream()
                .flatMap(Known::fields)
                .filter(each -> each.field().span().contains(at))
                .findFirst();
        return field.map(each -> new Usages(module).reads(each).map(Mention::member))
                .orElseGet(() -> graph.positions(file).around(at));
    }

    /** A mark belongs to a thread, so it does not apply to a task, unless the task sets its own. */
    private boolean leavesThread(Member member, WriteSite site) {
        return !setsMark(member, true)
                && graph.body(member).syntax().calls().stream()
                        .filter(call -> call.span().contains(new Span(site.start(), site.start())))
                        .anyMatch(call -> Placements.of(graph).of(member, call).contains(Placement.ELSEWHERE))
                && site.status() != WriteSite.Status.FENCED;
    }

    /** Whether the proxy of a method marks the session. */
    private boolean isAnnotated(Member member, boolean epochIsEnough) {
        return (epochIsEnough && EntryPoints.of(graph).isJob(member))
                || (hasProxies()
                        && !new MemberRoles(module).nonJobTables(member).isEmpty());
    }

    private boolean marksItself(Member member, boolean epochIsEnough) {
        return (epochIsEnough && new MemberRoles(module).takes(member, FencingRuntime.TRANSACTION))
                || setsMark(member, epochIsEnough)
                || Links.of(graph).from(member).stream()
                        .map(Links.Link::callee)
                        .anyMatch(helper ->
                                !helper.isCompiled() && !writing.contains(helper) && setsMark(helper, epochIsEnough));
    }

    /**
     * Only Fencing's runtime in Spring acts on {@code @NonJobWriter}. Without a class path, it is taken to be there.
     */
    private boolean hasProxies() {
        return Components.of(graph).areUsed()
                && (!module.classPath().exists(ThreadTransactions.STEREOTYPE)
                        || module.classPath().exists(FencingRuntime.TOKEN));
    }

    private boolean setsMark(Member member, boolean epochIsEnough) {
        return marking.computeIfAbsent(Map.entry(member, epochIsEnough), key -> {
            TypedBody body = graph.body(member);
            Stream<Expression> constants = body.syntax().expressions().stream()
                    .filter(each -> !Trees.nameOf(each).isEmpty())
                    .flatMap(each -> body.field(each).stream())
                    .flatMap(known -> known.field().initializer().stream());
            return body.syntax().calls().stream()
                            .anyMatch(call -> FencingRuntime.marksNonJob(body.owner(call), call.name())
                                    || (epochIsEnough && FencingRuntime.presentsEpoch(body.owner(call), call.name())))
                    || Stream.concat(
                                    Trees.find(member.method(), Expression.Text.class),
                                    constants.flatMap(each -> Trees.find(each, Expression.Text.class)))
                            .map(each -> each.text().text())
                            .anyMatch(sql -> NON_JOB.matcher(sql).find()
                                    || (epochIsEnough && EPOCH.matcher(sql).find()));
        });
    }
}
