package dev.fencing.code.checks.advice;

import dev.fencing.budget.Budget;
import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.checks.file.MethodWrites;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.execution.FencedJobMethods;
import dev.fencing.code.execution.Links;
import dev.fencing.code.paths.PathStep;
import dev.fencing.code.paths.Paths;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.message.Language;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the names of the leases that the fixes of one run suggest. Two names do not fence each other, and under one
 * name a timer is skipped. So a method gets the first of these:
 *
 * <ol>
 *   <li>the name of the {@linkplain ShedLocks lock} under which it runs today;
 *   <li>the name of its {@linkplain LeaseGroups group};
 *   <li>a name that no other job has.
 * </ol>
 */
public final class LeaseNames {

    /** What is known about all jobs. A green build never needs it. */
    private record Jobs(
            SharedWrites writes, LeaseGroups groups, Set<String> usedNames, Map<String, List<String>> namesakes) {}

    /** A loop or a callback. */
    private record Part(Member member, Span code) {}

    private final CallGraph graph;
    private final LeaseKeys keys;
    private final ShedLocks locks;
    private final Map<Member, String> currentNames = new HashMap<>();
    private Supplier<Optional<SharedWrites>> search = Optional::empty;
    private @Nullable Jobs jobs;

    private LeaseNames(CallGraph graph) {
        this.graph = graph;
        this.keys = new LeaseKeys(graph);
        this.locks = new ShedLocks(graph);
    }

    public static LeaseNames of(CallGraph graph) {
        return graph.module().shared(LeaseNames.class, "", () -> new LeaseNames(graph));
    }

    /** Supplies the program's writes, which the call graph does not know. */
    public void use(OrmAnalysis orm, Paths paths, MethodWrites writes) {
        keys.use(orm, paths, writes);
        search = () -> Budget.separately(() -> new SharedWrites(graph, paths, keys));
        currentNames.clear();
        jobs = null;
    }

    /** Returns the whole name for a method, as it stands in a string literal. */
    String forMethod(Member member, JobAdvice.Work work) {
        Optional<String> lock = lock(member);
        if (lock.isPresent()) {
            return lock.get();
        }
        String key = key(member);
        Optional<String> shared = jobs().groups().nameOf(member);
        if (shared.isPresent()) {
            return jobs().groups().hasJob(member) ? literal(shared.get(), member) + key : unused(shared.get(), key, 0);
        }
        // A task that had the name of its caller's lease would wait for that caller.
        return unused(ownName(member) + (work == JobAdvice.Work.TASK ? "-task" : ""), key, rank(member));
    }

    /** Returns the name for a new method that does all of a member's work. */
    String forWorkOf(Member member) {
        return lock(member).orElseGet(() -> unused(ownName(member), "", rank(member)));
    }

    /** Returns the name for a new method that does the work of a loop or a callback. */
    String forPart(PathStep step, JobAdvice.Work work) {
        String name = nameOfPart(step);
        if (work == JobAdvice.Work.TASK) {
            return unused(name + "-task", "", 0);
        }
        // Two timers with one name would skip each other. Callers that wait take turns instead.
        long earlier = work != JobAdvice.Work.TIMER
                ? 0
                : jobs().writes().starts().stream()
                        .filter(each -> nameOfPart(each).equals(name))
                        .map(this::part)
                        .distinct()
                        .takeWhile(each -> !each.equals(part(step)))
                        .count();
        return lock(step.member()).orElseGet(() -> unused(name, "", earlier));
    }

    /** Returns the end of the name, such as <code>-#{#id}</code>, or an empty text for a constant name. */
    String key(Member member) {
        return lock(member).isPresent() ? "" : keys.of(member).suffix();
    }

    /** Whether other methods may have the same name, so that a key for this one alone would separate them. */
    boolean isShared(Member member) {
        return lock(member).isPresent() || jobs().groups().nameOf(member).isPresent();
    }

    /** Returns the other methods that have the same name, or are advised it. */
    List<Member> partners(Member member) {
        if (!isShared(member)) {
            return List.of();
        }
        // The method that passes a callback to its lock has that callback's lease, and none of its own.
        Set<Member> callers = Links.of(graph).above(Stream.of(member));
        return jobs().writes()
                .workers()
                .filter(other -> !callers.contains(other) && hasSameName(member, other))
                .toList();
    }

    /** Returns the methods that reach one of a method's updates or deletes, and have another name. */
    List<Member> rivals(Member member) {
        return jobs().writes()
                .rivals(member)
                .filter(other -> !hasSameName(member, other))
                .toList();
    }

    private boolean hasSameName(Member one, Member other) {
        return currentNames
                .computeIfAbsent(one, this::currentName)
                .equals(currentNames.computeIfAbsent(other, this::currentName));
    }

    /** Returns the name that a method has or is advised, without the expressions in it. */
    private String currentName(Member member) {
        return withoutExpressions(declaredName(member)
                .map(name -> literal(name, member))
                .orElseGet(() -> forMethod(member, new JobAdvice(graph).workOf(member))));
    }

    private Optional<String> lock(Member member) {
        return locks.nameOf(member).map(name -> literal(name, member));
    }

    private String unused(String beginning, String key, long skipped) {
        return Stream.iterate(1, number -> number + 1)
                .map(number -> beginning + (number == 1 ? "" : "-" + number) + key)
                .filter(name -> !jobs().usedNames().contains(withoutExpressions(name)))
                .skip(skipped)
                .findFirst()
                .orElseThrow();
    }

    /** Returns how many classes come first that have the same simple name and method. */
    private int rank(Member member) {
        return Math.max(
                0,
                jobs().namesakes()
                        .getOrDefault(PathMessages.name(member), List.of())
                        .indexOf(member.className()));
    }

    private Part part(PathStep step) {
        Optional<Expression> closure = graph.body(step.member()).syntax().enclosingClosure(step.at());
        return new Part(step.member(), closure.orElse(step.at()).span());
    }

    private Jobs jobs() {
        if (jobs == null) {
            SharedWrites writes = search.get().orElseGet(() -> new SharedWrites(graph));
            Set<String> usedNames = Stream.concat(
                            graph.members().flatMap(each -> declaredName(each).stream()),
                            writes.workers().flatMap(each -> locks.nameOf(each).stream()))
                    .map(LeaseNames::withoutExpressions)
                    .collect(Collectors.toSet());
            Map<String, List<String>> namesakes = graph.members()
                    .filter(each -> declaredName(each).isEmpty())
                    .sorted(Paths.MEMBER_ORDER)
                    .collect(Collectors.groupingBy(
                            PathMessages::name, Collectors.mapping(Member::className, Collectors.toList())));
            jobs = new Jobs(writes, new LeaseGroups(graph, keys, locks, writes), usedNames, namesakes);
        }
        return jobs;
    }

    private Optional<String> declaredName(Member member) {
        return new FencedJobMethods(graph)
                .annotation(member)
                .map(job -> graph.module().string(job, "value", member.in()));
    }

    private static String nameOfPart(PathStep step) {
        return ownName(step.next() instanceof PathStep.Call call ? call.callee() : step.member());
    }

    private static String ownName(Member member) {
        return Names.snakeCase(PathMessages.name(member).replace(".", "_")).replace('_', '-');
    }

    private static String withoutExpressions(String name) {
        return name.replaceAll("#\\{[^}]*}", "#");
    }

    private static String literal(String name, Member member) {
        String escaped = name.replace("\\", "\\\\").replace("\"", "\\\"");
        return PathMessages.language(member) == Language.KOTLIN ? escaped.replace("$", "\\$") : escaped;
    }
}
