package dev.fencing.code.paths;

import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.execution.Contexts;
import dev.fencing.code.execution.EntryPoints;
import dev.fencing.code.execution.Roles;
import dev.fencing.code.execution.Start;
import dev.fencing.code.paths.Reach.Cover;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.tree.Span;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the writes that code other than a known job reaches without a {@code @NonJobWriter}. One annotation on the
 * writing service settles all such paths, so the write is reported once, rather than where each of them begins.
 *
 * <p>One search goes down from all their beginnings. It stops at the last call that may write the table whoever makes
 * it, which is above any mapper, generic code, other module or method that accepted paths share.
 */
public final class UndeclaredWrites {

    /** A step on a shortest path from its beginning, and the step that calls its member. */
    public record Route(Start start, Step step, @Nullable Route caller) {

        /** Returns the steps from the beginning to this one. */
        public List<Step> steps() {
            Deque<Step> steps = new ArrayDeque<>();
            for (Route each = this; each != null; each = each.caller()) {
                steps.push(each.step());
            }
            return List.copyOf(steps);
        }
    }

    /** Identifies a step, even if javac converts its file twice. */
    private record Place(Member member, Span span, Reach reach, Optional<Start> start, Step.Next next) {
        Place(Step step) {
            this(step.member(), step.at().span(), step.reach(), step.start(), step.next());
        }
    }

    private static final List<Start> STARTS = List.of(Start.REQUEST, Start.EVENT, Start.UNKNOWN, Start.ESCAPED);

    private final Paths paths;
    private final Contexts contexts;
    private final EntryPoints entries;
    private final Roles roles;
    private final Set<Place> beginnings = new HashSet<>();
    private final Map<Member, List<Route>> writes = new HashMap<>();

    public UndeclaredWrites(OrmAnalysis orm, Paths paths) {
        this.paths = paths;
        this.contexts = orm.scopes();
        this.entries = EntryPoints.of(orm.graph());
        this.roles = new Roles(orm.graph().module());
        search();
    }

    /** Returns a route to each write in a member that a path from another member reaches. */
    public List<Route> in(Member member) {
        return writes.getOrDefault(member, List.of());
    }

    /** Whether the paths that begin at a step are reported at their writes instead. */
    public boolean areReportedBelow(Step step) {
        return step.next() instanceof Step.Call && beginnings.contains(new Place(step));
    }

    private void search() {
        List<Route> first = paths.reachingWrites().stream()
                .filter(contexts::isChecked)
                // A message names only one path, which must not depend on the order of the files.
                .sorted(Comparator.comparing(Member::className)
                        .thenComparing(each -> each.method().span().start()))
                .flatMap(this::beginningIn)
                .toList();
        first.forEach(route -> beginnings.add(new Place(route.step())));
        Set<Step.Call> followed = new HashSet<>();
        // A request is known not to be a job, so its path gives the most definite advice.
        STARTS.forEach(start -> follow(first.stream().filter(route -> route.start() == start), followed));
    }

    private void follow(Stream<Route> first, Set<Step.Call> followed) {
        for (Deque<Route> pending = new ArrayDeque<>(first.toList()); !pending.isEmpty(); ) {
            Route route = pending.pop();
            Optional<Step.Call> call = callBelow(route.step());
            if (call.isEmpty()) {
                writes.computeIfAbsent(route.step().member(), key -> new ArrayList<>())
                        .add(route);
            } else if (followed.add(call.get())) {
                paths.continuing(call.get()).forEach(step -> pending.add(new Route(route.start(), step, route)));
            }
        }
    }

    private Stream<Route> beginningIn(Member member) {
        try {
            return paths.steps(member).stream()
                    .filter(step -> callBelow(step).isPresent())
                    .flatMap(step -> paths.start(step).stream()
                            .filter(start -> needsWriter(step, start))
                            .map(start -> new Route(start, step, null)))
                    .toList()
                    .stream();
        } catch (RuntimeException | StackOverflowError e) {
            // It fails again when the member's own file is checked, and must not cost the other files their check.
            return Stream.empty();
        }
    }

    /** A path stays where it begins if something is wrong there: a job, or a writer, has left its thread. */
    private boolean needsWriter(Step step, Start start) {
        Reach reach = step.reach();
        if (!STARTS.contains(start) || paths.isAllowed(step)) {
            return false;
        }
        return start != Start.ESCAPED
                ? reach.cover() == Cover.NONE
                : !entries.isJob(step.member())
                        && Stream.concat(
                                        contexts.of(step.member()).stream(),
                                        contexts.at(step.member(), step.at()).stream())
                                .allMatch(each -> STARTS.contains(each.start())
                                        && each.start() != Start.ESCAPED
                                        && each.reason(reach.table()).isEmpty());
    }

    /** Returns the call of a step, if the callee is a better place for the finding. */
    private Optional<Step.Call> callBelow(Step step) {
        return step.next() instanceof Step.Call call
                        && call.reach().cover() == Cover.NONE
                        && call.reach().open().map(OpenType::isUnknown).orElse(true)
                        && call.callee().method().body().isPresent()
                        && contexts.isChecked(call.callee())
                        && !entries.isDeclaration(call.callee())
                        && !hasProperCallers(call)
                        && paths.continuing(call).findAny().isPresent()
                ? Optional.of(call)
                : Optional.empty();
    }

    /** If a method is meant for jobs, or is already used correctly, it is this call of it that is wrong. */
    private boolean hasProperCallers(Step.Call call) {
        return roles.fencedWrite(call.callee()).isPresent()
                || contexts.of(call.callee()).stream()
                        .anyMatch(each -> each.isFenced()
                                || each.reason(call.reach().table()).isPresent());
    }
}
