package dev.fencing.code.checks.advice;

import dev.fencing.budget.Worklist;
import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.execution.JobCode;
import dev.fencing.code.execution.Links;
import dev.fencing.code.library.BackgroundWork;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.scope.SourceText;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.types.Usages;
import dev.fencing.sql.SqlText;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the name of the ShedLock lock under which a method works. It serves only advice. */
final class ShedLocks {

    private final CallGraph graph;
    private final Map<Member, Optional<String>> known = new HashMap<>();
    private @Nullable Boolean areTakenInCode;

    ShedLocks(CallGraph graph) {
        this.graph = graph;
    }

    /** Returns the name that the method's annotation gives, or else the one name that its code locks. */
    Optional<String> nameOf(Member member) {
        return known.computeIfAbsent(
                member, key -> annotated(member).or(() -> areTakenInCode() ? inCode(member) : Optional.empty()));
    }

    private boolean areTakenInCode() {
        if (areTakenInCode == null) {
            areTakenInCode = graph.module().files().stream()
                    .anyMatch(file -> SourceText.contains(file, BackgroundWork.LOCK_CONFIGURATION));
        }
        return areTakenInCode;
    }

    private Optional<String> annotated(Member member) {
        return graph.withOverridden(member)
                .flatMap(method -> method.method().annotations().stream()
                        .filter(each -> BackgroundWork.isShedLock(Names.simple(each.type()))
                                && each.value("name").isPresent())
                        .map(lock -> graph.module().strings(lock, "name", method.in())))
                .findFirst()
                .map(names -> names.size() == 1 ? names.get(0) : "<the name of its @SchedulerLock>");
    }

    /** In {@code executeWithLock(() -> reports.render(id), lock)}, the lease belongs on {@code render}. */
    private Optional<String> inCode(Member member) {
        List<Links.Link> calls = Links.of(graph).to(member);
        boolean isCallback = calls.size() == 1
                && JobCode.covers(graph, calls.get(0).caller(), calls.get(0).call());
        return takenBy(isCallback ? calls.get(0).caller() : member);
    }

    /** A helper often takes the lock, and gets its name as an argument. */
    private Optional<String> takenBy(Member member) {
        Set<Member> code = Worklist.closure(List.of(member), this::helpers);
        Worklist<Mention> pending =
                Worklist.of(code.stream().flatMap(this::namesIn).toList());
        Set<String> names = new HashSet<>();
        for (Mention name : pending) {
            List<String> texts = graph.module().strings(name.at(), name.member().in());
            List<Mention> sources = sources(name, code);
            if (texts.size() == 1 && texts.get(0).indexOf(SqlText.HOLE) < 0) {
                names.add(texts.get(0));
            } else if (sources.isEmpty()) {
                return Optional.empty();
            } else {
                sources.forEach(pending::add);
            }
        }
        return names.size() == 1 ? names.stream().findAny() : Optional.empty();
    }

    /** The lock of a task or of another job does not cover its caller. */
    private Stream<Member> helpers(Member member) {
        return Links.of(graph).from(member).stream()
                .map(Links.Link::callee)
                .filter(callee -> !new PathMessages(graph).isAsynchronous(callee)
                        && JobCode.of(graph.module()).calledAs(callee).isEmpty());
    }

    private Stream<Mention> namesIn(Member member) {
        return graph.body(member)
                .syntax()
                .nodes(Expression.New.class)
                .flatMap(created -> BackgroundWork.lockName(Names.simple(created.type()), created.arguments()).stream())
                .map(name -> new Mention(member, name));
    }

    /** Other callers of a helper pass other names, so only the arguments in the given code count. */
    private List<Mention> sources(Mention value, Set<Member> code) {
        int position = graph.parameter(value);
        Stream<Mention> sources = position < 0
                ? new Usages(graph.module()).definitions(value)
                : graph.arguments(value.member(), position).filter(each -> code.contains(each.member()));
        return sources.toList();
    }
}
