package dev.fencing.java.jobs.execution;

import dev.fencing.finding.WriteContext;
import dev.fencing.java.jobs.execution.LinkOrigins.Origin;
import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Gives each member the contexts that reach it, as a least fixed point over the call graph. A context names only the
 * kind of its entry point and its nearest non-job writer, so there are finitely many.
 */
public final class CallContexts {

    /**
     * One way in which code comes to run.
     *
     * @param nonJobTables the tables of the nearest {@code @NonJobWriter} on this thread, each with its reason
     * @param foreign whether the path starts in another module, whose findings are not reported now
     * @param inRequest whether it starts in one of the {@link HandlerMethods}, stays on its thread and holds no claim
     */
    public record Context(Start start, Map<TableName, String> nonJobTables, boolean foreign, boolean inRequest) {

        public boolean isFenced() {
            return start == Start.JOB || start == Start.ASSUMED;
        }

        /** Returns the reason of the non-job writer or request that may write a table here. */
        public Optional<String> reason(FencedTable table) {
            if (start.isBackground()) {
                return Optional.empty();
            }
            Optional<String> declared = new WriteContext(false, false, nonJobTables).nonJobReason(table.name());
            boolean isOfRequest = declared.isEmpty() && inRequest && table.requestsMayWrite();
            return isOfRequest ? Optional.of("requests may write this table") : declared;
        }

        private Context as(Start other) {
            return new Context(other, Map.of(), foreign, false);
        }
    }

    /** The paths that are wanted, and the members that one is known to reach. */
    private record Search(Predicate<Start> from, Predicate<Member> through, Set<Member> entered) {}

    /** What contexts reach. Calls that lead to many members pass their contexts on together. */
    private sealed interface Node {
        record Entered(Member member) implements Node {}

        record Calls(LinkOrigins origins) implements Node {}
    }

    private final Search unfenced =
            new Search(start -> start != Start.JOB && start != Start.ASSUMED, member -> true, new HashSet<>());
    private final Search undeclared = new Search(start -> true, this::isNoWriter, new HashSet<>());
    private final CallGraph graph;
    private final MemberRoles roles;
    private final Placements placements;
    private final Set<String> otherFiles;
    private final Map<Member, Set<Context>> foreign = new HashMap<>();
    private final Map<LinkOrigins, List<Context>> foreignCalls = new HashMap<>();
    private final Fixpoint<Node, Context> reaching = new Fixpoint<>(this::reachingContexts);

    /** {@code otherFiles} holds the paths of the sources that are known but not checked. */
    public CallContexts(CallGraph graph, Set<String> otherFiles) {
        this.graph = graph;
        this.roles = new MemberRoles(graph.module());
        this.placements = Placements.of(graph);
        this.otherFiles = otherFiles;
    }

    /** Returns the contexts in which a member is called. There are none if no path from an entry point reaches it. */
    public Set<Context> of(Member member) {
        return reaching.get(new Node.Entered(member));
    }

    /** Returns the contexts in which some code of a member runs. */
    public Set<Context> at(Member member, Expression code) {
        return at(member, code, placements.of(member, code));
    }

    /** Returns the contexts that begin in other modules, as they arrive at a member through the calls there. */
    public Set<Context> fromOtherModules(Member member) {
        return foreign.computeIfAbsent(
                member,
                key -> Links.of(graph).origins(member).stream()
                        .flatMap(each -> foreignCalls.computeIfAbsent(each, this::fromOtherModules).stream())
                        .collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    private List<Context> fromOtherModules(LinkOrigins origins) {
        return origins.all().stream()
                .filter(origin -> !isChecked(origin.caller()))
                .flatMap(origin -> at(origin.caller(), origin.call(), origin.places()).stream())
                .filter(Context::foreign)
                .distinct()
                .toList();
    }

    /** Whether every path to some code starts in a fenced job and stays on its thread. */
    public boolean isFenced(Member member, Expression code) {
        return !isEntered(member, code, unfenced) && areFenced(at(member, code));
    }

    /** Whether a path is known that reaches some code without passing a non-job writer. */
    public boolean isReachedWithoutWriter(Member member, Expression code) {
        return isEntered(member, code, undeclared);
    }

    /**
     * Searches depth first for one path from an entry point. That settles a question about all contexts, which would
     * take every caller in every compiled module.
     */
    private boolean isEntered(Member member, Expression code, Search search) {
        Set<Member> visited = new HashSet<>();
        Set<LinkOrigins> followed = new HashSet<>();
        Deque<Member> pending = new ArrayDeque<>();
        if (inherits(member, code, placements.of(member, code))) {
            pending.push(member);
        }
        while (!pending.isEmpty()) {
            Member next = pending.pop();
            if (!visited.add(next) || !search.through().test(next)) {
                continue;
            }
            Optional<Start> start = EntryPoints.of(graph).of(next);
            if (search.entered().contains(next) || start.filter(search.from()).isPresent()) {
                search.entered().add(member);
                return true;
            } else if (!start.equals(Optional.of(Start.JOB))) {
                Links.of(graph).origins(next).stream()
                        .filter(followed::add)
                        .flatMap(each -> each.all().stream())
                        .filter(origin -> inherits(origin.caller(), origin.call(), origin.places()))
                        .forEach(origin -> pending.push(origin.caller()));
            }
        }
        return false;
    }

    /** Whether some code runs in the contexts of its member. */
    private boolean inherits(Member member, Expression code, Set<Placement> places) {
        return places.stream()
                .anyMatch(place -> EntryPoints.of(graph).at(member, code, place).isEmpty());
    }

    /** Whether there are contexts, and each is that of a fenced job. */
    public static boolean areFenced(Set<Context> contexts) {
        return !contexts.isEmpty() && contexts.stream().allMatch(Context::isFenced);
    }

    /** Whether the findings of a member are reported now, rather than when another module is built. */
    public boolean isChecked(Member member) {
        return !member.isCompiled() && !otherFiles.contains(member.in().file().path());
    }

    private Set<Context> reachingContexts(Node node) {
        if (node instanceof Node.Entered entered) {
            return entering(entered.member());
        }
        Set<Context> contexts = new HashSet<>();
        for (Origin origin : ((Node.Calls) node).origins().all()) {
            contexts.addAll(at(origin.caller(), origin.call(), origin.places()));
        }
        return contexts;
    }

    private Set<Context> entering(Member member) {
        Optional<Start> start = EntryPoints.of(graph).of(member);
        Set<Context> contexts = new HashSet<>();
        start.ifPresent(each ->
                contexts.add(startingIn(member, each, HandlerMethods.of(graph).contains(member))));
        // A job has its own lease, whoever calls it. JobStartCheck reports the calls that bypass its proxy.
        if (!start.equals(Optional.of(Start.JOB))) {
            Links.of(graph).origins(member).forEach(each -> contexts.addAll(reaching.get(new Node.Calls(each))));
        }
        return contexts;
    }

    private Set<Context> at(Member member, Expression code, Set<Placement> places) {
        Set<Context> contexts = new HashSet<>();
        for (Placement place : places) {
            EntryPoints.of(graph)
                    .at(member, code, place)
                    .ifPresentOrElse(
                            start -> contexts.add(startingIn(member, start, false)),
                            () -> contexts.addAll(inherited(member, code, place)));
        }
        return contexts;
    }

    private Set<Context> inherited(Member member, Expression code, Placement place) {
        Optional<Start> inferred =
                JobCode.of(graph.module()).at(graph.body(member), code).map(Start::of);
        Map<TableName, String> declared = roles.nonJobTables(member);
        boolean leaves = placements.leavesThread(member, place);
        return of(member).stream()
                .map(context -> {
                    boolean inRequest = context.inRequest() && !leaves && staysInRequest(member, code, place);
                    if (context.isFenced()) {
                        return leaves ? context.as(Start.ESCAPED) : context;
                    } else if (inferred.isPresent()) {
                        return startingIn(member, inferred.get(), false);
                    }
                    boolean keepsWriter = declared.isEmpty() && !leaves && place != Placement.CARRIED;
                    Map<TableName, String> tables = keepsWriter ? context.nonJobTables() : declared;
                    return new Context(context.start(), tables, context.foreign(), inRequest);
                })
                .collect(Collectors.toSet());
    }

    private boolean staysInRequest(Member member, Expression code, Placement place) {
        return !JobCode.of(graph.module()).hasClaim(member)
                && (place != Placement.CARRIED || placements.isAtEndOfTransaction(member, code));
    }

    private boolean isNoWriter(Member member) {
        return roles.nonJobTables(member).isEmpty();
    }

    private Context startingIn(Member member, Start start, boolean inRequest) {
        return new Context(
                start, start == Start.JOB ? Map.of() : roles.nonJobTables(member), !isChecked(member), inRequest);
    }
}
