package dev.fencing.java.reporting.fixes;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.reporting.file.MethodWrites;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sqlrules.message.Language;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
 *   <li>the name of the {@linkplain ShedLocks lock} under which it writes today;
 *   <li>the name of its {@linkplain LeaseGroups group};
 *   <li>a name that no other job has.
 * </ol>
 */
public final class LeaseNames {

    /** A green build never needs the names, so they are chosen on first use. */
    private static final class OnDemand {
        private @Nullable Supplier<LeaseNames> choose;
        private @Nullable LeaseNames chosen;
    }

    /** A loop or a callback. */
    private record Part(Member member, Span code) {}

    private final CallGraph graph;
    private final LeaseKeys keys;
    private final ShedLocks locks;
    private final SharedWrites writes;
    private final LeaseGroups groups;
    private final Set<String> usedNames;

    /** The qualified names of the methods without a lease, by the name that each would get on its own. */
    private final Map<String, List<String>> namesakes;

    private final Map<Member, String> currentNames = new HashMap<>();
    private final Map<Member, Optional<String>> lockNames = new HashMap<>();
    private final Map<String, Set<Member>> callersByLock = new HashMap<>();

    private LeaseNames(OrmAnalysis orm, Paths paths, MethodWrites methodWrites, boolean followsPaths) {
        this.graph = orm.graph();
        this.keys = new LeaseKeys(orm, paths, methodWrites);
        this.locks = new ShedLocks(graph, paths, followsPaths);
        this.writes = new SharedWrites(graph, paths, followsPaths ? paths.allSteps() : Stream.empty(), keys);
        this.groups = new LeaseGroups(graph, keys, locks, writes);
        this.usedNames = Stream.concat(
                        graph.members().flatMap(each -> declaredName(each).stream()),
                        writes.workers().flatMap(each -> locks.nameOf(each).stream()))
                .map(LeaseNames::withoutExpressions)
                .collect(Collectors.toSet());
        this.namesakes = graph.members()
                .filter(each -> declaredName(each).isEmpty())
                .sorted(Paths.MEMBER_ORDER)
                .collect(Collectors.groupingBy(
                        LeaseNames::ownName, Collectors.mapping(LeaseNames::qualifiedName, Collectors.toList())));
    }

    /**
     * Supplies the program's writes, which the call graph does not know. Without the paths to them, or past the budget,
     * each method gets its annotation's lock or a name of its own.
     */
    public static void prepare(OrmAnalysis orm, Paths paths, MethodWrites writes, boolean followsPaths) {
        OnDemand names = onDemand(orm.graph());
        names.choose = () -> Budget.separately(() -> new LeaseNames(orm, paths, writes, followsPaths))
                .orElseGet(() -> new LeaseNames(orm, paths, writes, false));
        names.chosen = null;
    }

    static LeaseNames of(CallGraph graph) {
        OnDemand names = onDemand(graph);
        if (names.chosen == null) {
            names.chosen = Objects.requireNonNull(names.choose).get();
        }
        return names.chosen;
    }

    private static OnDemand onDemand(CallGraph graph) {
        return graph.module().shared(OnDemand.class, "", OnDemand::new);
    }

    ShedLocks locks() {
        return locks;
    }

    /** Returns the whole name for a method, as it stands in a string literal. */
    String forMethod(Member member, JobAdvice.Work work) {
        Optional<String> lock = lock(member);
        if (lock.isPresent()) {
            return lock.get();
        }
        String key = key(member);
        LeaseGroups.Name shared = groups.nameOf(member).orElse(null);
        if (shared != null) {
            return shared.isOfJob() ? literal(shared.beginning(), member) + key : unused(shared.beginning(), key, 0);
        }
        return unused(ownName(member) + ending(work), key, rank(member));
    }

    /** Returns the name for a new method that does all of a member's work. */
    String forWorkOf(Member member) {
        return lock(member).orElseGet(() -> unused(ownName(member), "", rank(member)));
    }

    /** Returns the name for a new method that does the work of a loop or a callback. */
    String forPart(PathStep step, JobAdvice.Work work) {
        Optional<String> lock = locks.nameAt(step);
        if (lock.isPresent()) {
            return literal(lock.get(), step.member());
        }
        String name = nameOfPart(step);
        List<Part> sameName = writes.starts().stream()
                .filter(each -> nameOfPart(each).equals(name))
                .map(this::part)
                .distinct()
                .toList();
        return unused(name + ending(work), "", Math.max(0, sameName.indexOf(part(step))));
    }

    /** Returns the name for the method that a bean of a class inherits. */
    String forHeir(String className, Member method) {
        return unused(inWords(Names.simple(className) + "." + method.method().name()), "", 0);
    }

    /** Returns the end of the name, such as <code>-#{#id}</code>, or an empty text for a constant name. */
    String key(Member member) {
        return lock(member).isPresent() ? "" : keys.of(member).suffix();
    }

    /** Whether other methods may have the same name, so that a key for this one alone would separate them. */
    boolean isShared(Member member) {
        return lock(member).isPresent() || groups.nameOf(member).isPresent();
    }

    /** Returns the other methods that have the same name, or are advised it. */
    List<Member> partners(Member member) {
        if (!isShared(member)) {
            return List.of();
        }
        // The method that passes a callback to its lock has that callback's lease, and none of its own.
        Set<Member> callers = Links.of(graph).above(Stream.of(member));
        return writes.workers()
                .filter(other -> !callers.contains(other) && hasSameName(member, other))
                .toList();
    }

    /** Returns the methods that reach one of a method's updates or deletes, and have another name. */
    List<Member> rivals(Member member) {
        return writes.rivals(member)
                .filter(other -> !hasSameName(member, other))
                .toList();
    }

    private boolean hasSameName(Member one, Member other) {
        // Finding a key evaluates all code below a method, so it is left out where it cannot decide.
        boolean mayBeSame =
                (!getsOwnName(one) && !getsOwnName(other)) || ownBeginning(one).equals(ownBeginning(other));
        return mayBeSame && currentName(one).equals(currentName(other));
    }

    private boolean getsOwnName(Member member) {
        return declaredName(member).isEmpty() && !isShared(member);
    }

    private String ownBeginning(Member member) {
        return ownName(member) + ending(new JobAdvice(graph).workOf(member));
    }

    /** Returns the name that a method has or is advised, without the expressions in it. */
    private String currentName(Member member) {
        return currentNames.computeIfAbsent(
                member,
                key -> withoutExpressions(declaredName(member)
                        .map(name -> literal(name, member))
                        .orElseGet(() -> forMethod(member, new JobAdvice(graph).workOf(member)))));
    }

    private Optional<String> lock(Member member) {
        return lockNames.computeIfAbsent(
                member,
                key -> locks.nameOf(member)
                        .filter(name -> !callsHolderOf(name, member))
                        .map(name -> literal(name, member)));
    }

    /** ShedLock lets a method call another with the same lock, but a job finds its caller's name taken. */
    private boolean callsHolderOf(String lock, Member member) {
        Links links = Links.of(graph);
        return callersByLock
                .computeIfAbsent(
                        lock,
                        key -> links.above(writes.workers()
                                .filter(holder -> locks.nameOf(holder).equals(Optional.of(lock)))
                                .flatMap(holder -> links.to(holder).stream())
                                .map(Links.Link::caller)))
                .contains(member);
    }

    private String unused(String beginning, String key, int skipped) {
        return Stream.iterate(1, number -> number + 1)
                .map(number -> beginning + (number == 1 ? "" : "-" + number) + key)
                .filter(name -> !usedNames.contains(withoutExpressions(name)))
                .skip(skipped)
                .findFirst()
                .orElseThrow();
    }

    /** Returns how many other methods come first that would get the same name. Overloads count as one. */
    private int rank(Member member) {
        List<String> methods = namesakes.getOrDefault(ownName(member), List.of()).stream()
                .distinct()
                .toList();
        return Math.max(0, methods.indexOf(qualifiedName(member)));
    }

    private Part part(PathStep step) {
        return new Part(
                step.member(),
                graph.body(step.member())
                        .syntax()
                        .enclosingClosure(step.at())
                        .orElse(step.at())
                        .span());
    }

    private Optional<String> declaredName(Member member) {
        return new FencedJobMethods(graph)
                .annotation(member)
                .map(job -> graph.module().string(job, "value", member.in()));
    }

    /** A task that had the name of its caller's lease would wait for that caller. */
    private static String ending(JobAdvice.Work work) {
        return work == JobAdvice.Work.TASK ? "-task" : "";
    }

    private static String nameOfPart(PathStep step) {
        return ownName(step.next() instanceof PathStep.Call call ? call.callee() : step.member());
    }

    private static String ownName(Member member) {
        return inWords(member.sourceName());
    }

    private static String inWords(String method) {
        return Names.snakeCase(method.replace(".", "_")).replace('_', '-');
    }

    private static String qualifiedName(Member member) {
        return member.className() + "." + member.method().name();
    }

    private static String withoutExpressions(String name) {
        return name.replaceAll("#\\{[^}]*}", "#");
    }

    private static String literal(String name, Member member) {
        String escaped = name.replace("\\", "\\\\").replace("\"", "\\\"");
        return PathMessages.language(member) == Language.KOTLIN ? escaped.replace("$", "\\$") : escaped;
    }
}
