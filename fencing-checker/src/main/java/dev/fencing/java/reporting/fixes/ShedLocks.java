package dev.fencing.java.reporting.fixes;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.sql.SqlText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the name of the ShedLock lock under which some code writes. It serves only advice. */
final class ShedLocks {

    private final CallGraph graph;
    private final Paths paths;
    private final boolean followsPaths;

    /** The methods that describe a lock, and their callers. */
    private final Set<Member> lockers;

    private final Map<Member, Optional<String>> known = new HashMap<>();

    ShedLocks(CallGraph graph, Paths paths, boolean followsPaths) {
        this.graph = graph;
        this.paths = paths;
        this.followsPaths = followsPaths;
        this.lockers = Links.of(graph)
                .above(graph.module().files().stream()
                        .filter(file -> SourceText.contains(file, BackgroundWork.LOCK_CONFIGURATION))
                        .flatMap(file -> graph.members(file).stream())
                        .filter(member -> namesIn(member).findAny().isPresent()));
    }

    /** Whether the program takes any lock without an annotation. */
    boolean areTakenInCode() {
        return !lockers.isEmpty();
    }

    /** Returns the name that the method's annotation gives, or else that of the one lock around all of its writes. */
    Optional<String> nameOf(Member member) {
        return known.computeIfAbsent(member, key -> annotated(member).or(() -> inCode(member)));
    }

    private Optional<String> inCode(Member member) {
        return followsPaths && areTakenInCode()
                ? around(paths.steps(member)).or(() -> aroundOnlyCall(member))
                : Optional.empty();
    }

    /** Returns the name of the lock around a loop or a callback. */
    Optional<String> nameAt(PathStep step) {
        return around(List.of(step));
    }

    /** Whether a step is in the callback of ShedLock's executor, which runs it in place. */
    boolean runsCallback(PathStep step) {
        TypedBody body = graph.body(step.member());
        return JobCode.of(graph.module()).registrations(body, step.at()).stream()
                .anyMatch(call -> BackgroundWork.isShedLock(Names.simple(body.owner(call))));
    }

    private Optional<String> annotated(Member member) {
        return graph.withOverridden(member)
                .flatMap(method -> method.method().annotations().stream()
                        .filter(each -> BackgroundWork.isShedLock(Names.simple(each.type())))
                        .flatMap(lock -> lock.value("name").stream())
                        .map(name -> constant(new Mention(method, name))
                                .orElseGet(() -> "<the value of "
                                        + SourceText.compact(method.in().file(), name.span()) + ">")))
                .findFirst()
                .filter(name -> !name.isEmpty());
    }

    /** In {@code executeWithLock(() -> reports.render(id), lock)}, the lease belongs on {@code render}. */
    private Optional<String> aroundOnlyCall(Member member) {
        List<Links.Link> calls = Links.of(graph).to(member);
        if (calls.size() != 1 || new PathMessages(graph).isAsynchronous(member)) {
            return Optional.empty();
        }
        return around(paths.steps(calls.get(0).caller()).stream()
                .filter(step -> step.at().span().equals(calls.get(0).call().span()) && runsCallback(step))
                .toList());
    }

    /** Follows some paths down to where each has a lock. One that reaches its write before that has none. */
    private Optional<String> around(List<PathStep> first) {
        Set<Member> code = new HashSet<>();
        List<Mention> names = new ArrayList<>();
        Worklist<PathStep> pending = Worklist.of(first);
        for (PathStep step : pending) {
            if (!lockers.contains(step.member())) {
                return Optional.empty();
            }
            code.add(step.member());
            List<Expression.Call> locking = lockingCalls(step);
            if (locking.isEmpty() && step.next() instanceof PathStep.Call next) {
                paths.continuing(next).forEach(pending::add);
            } else if (locking.isEmpty()) {
                return Optional.empty();
            }
            for (Expression.Call call : locking) {
                code.addAll(helpers(step.member(), call, lockers::contains));
                names.addAll(names(step.member(), call));
            }
        }
        return onlyValue(names, code);
    }

    /** Returns the calls that get a step as their callback, or that come before it and keep their lock. */
    private List<Expression.Call> lockingCalls(PathStep step) {
        Member member = step.member();
        return graph.body(member).syntax().calls().stream()
                .filter(call -> !names(member, call).isEmpty())
                .filter(call -> isInCallback(step, call)
                        || (call.span().end() <= step.at().span().start() && keepsLock(member, call)))
                .toList();
    }

    private boolean isInCallback(PathStep step, Expression.Call call) {
        BodySyntax syntax = graph.body(step.member()).syntax();
        boolean isCallback = syntax.enclosingClosure(step.at()).isPresent()
                || (step.at() instanceof Expression.Call own && syntax.isReference(own));
        return isCallback
                && call.arguments().stream()
                        .flatMap(syntax::ingredients)
                        .anyMatch(each -> each.span().equals(step.at().span()));
    }

    private boolean keepsLock(Member member, Expression.Call call) {
        Set<String> called = Stream.concat(
                        Stream.of(call),
                        helpers(member, call, any -> true).stream()
                                .flatMap(each -> graph.body(each).syntax().calls().stream()))
                .map(Expression.Call::name)
                .collect(Collectors.toSet());
        return BackgroundWork.keepsLock(called);
    }

    /**
     * Returns the methods that a call or its arguments run. The lock of a task or of another job is not the caller's.
     */
    private Set<Member> helpers(Member member, Expression.Call call, Predicate<Member> wanted) {
        TypedBody body = graph.body(member);
        List<Member> first = parts(body, call)
                .flatMap(each -> each instanceof Expression.Call part ? body.targets(part).stream() : Stream.empty())
                .filter(wanted.and(this::isHelper))
                .toList();
        return Worklist.closure(
                first,
                each -> Links.of(graph).from(each).stream()
                        .map(Links.Link::callee)
                        .filter(wanted.and(this::isHelper)));
    }

    private boolean isHelper(Member callee) {
        return !new PathMessages(graph).isAsynchronous(callee)
                && JobCode.of(graph.module()).calledAs(callee).isEmpty();
    }

    /** Returns what a call is made of, apart from the code of its callbacks. */
    private static Stream<Expression> parts(TypedBody body, Expression.Call call) {
        Optional<Expression> closure = body.syntax().enclosingClosure(call);
        return body.syntax()
                .ingredients(call)
                .filter(each ->
                        !(each instanceof Expression.Call part && body.syntax().isReference(part)))
                .filter(each -> body.syntax().enclosingClosure(each).equals(closure));
    }

    /** Returns the expressions that name the locks which a call describes, itself or in a helper. */
    private List<Mention> names(Member member, Expression.Call call) {
        Stream<Mention> own = parts(graph.body(member), call).flatMap(each -> name(new Mention(member, each)).stream());
        return Stream.concat(
                        own, helpers(member, call, lockers::contains).stream().flatMap(this::namesIn))
                .toList();
    }

    private Stream<Mention> namesIn(Member member) {
        return graph.body(member).syntax().expressions().stream()
                .flatMap(each -> name(new Mention(member, each)).stream());
    }

    private static Optional<Mention> name(Mention code) {
        return code.at() instanceof Expression.New created
                ? BackgroundWork.lockName(Names.simple(created.type()), created.arguments())
                        .map(name -> new Mention(code.member(), name))
                : Optional.empty();
    }

    /** A helper often gets the name as an argument. Its callers outside the given code pass other names. */
    private Optional<String> onlyValue(List<Mention> names, Set<Member> code) {
        Set<String> values = new HashSet<>();
        Worklist<Mention> pending = Worklist.of(names);
        for (Mention name : pending) {
            int position = graph.parameter(name);
            List<Mention> sources = position < 0
                    ? new Usages(graph.module()).definitions(name).toList()
                    : graph.arguments(name.member(), position)
                            .filter(each -> code.contains(each.member()))
                            .toList();
            Optional<String> value = constant(name);
            if (value.isPresent() && !mayBeOverridden(name)) {
                values.add(value.get());
            } else if (sources.isEmpty()) {
                return Optional.empty();
            } else {
                sources.forEach(pending::add);
            }
        }
        return values.size() == 1 ? values.stream().findAny() : Optional.empty();
    }

    private Optional<String> constant(Mention value) {
        List<String> texts = graph.module().strings(value.at(), value.member().in());
        return texts.size() == 1 && texts.get(0).indexOf(SqlText.HOLE) < 0
                ? Optional.of(texts.get(0))
                : Optional.empty();
    }

    private boolean mayBeOverridden(Mention value) {
        TypedBody body = graph.body(value.member());
        return body.syntax()
                .ingredients(value.at())
                .anyMatch(each -> each instanceof Expression.Call call
                        && body.targets(call).size() > 1);
    }
}
