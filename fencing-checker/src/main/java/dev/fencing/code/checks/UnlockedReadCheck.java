package dev.fencing.code.checks;

import dev.fencing.code.cfg.Taint;
import dev.fencing.code.library.FencingRuntime;
import dev.fencing.code.state.Budget;
import dev.fencing.code.state.CallSite;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.state.Problem;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.code.summary.RowAccess;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.Span;
import dev.fencing.code.value.Callee;
import dev.fencing.rule.JavaPlace.Permission;
import dev.fencing.rule.Rule;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reports a fenced update that stores a value computed from a read which neither locked nor stamped the row. */
final class UnlockedReadCheck {

    private final Declarations declarations;
    private final MethodSummaries summaries;
    private final Map<Callee, List<RowAccess>> ofCallees = new HashMap<>();
    private final Set<List<?>> visited = new HashSet<>();

    UnlockedReadCheck(Declarations declarations, MethodSummaries summaries) {
        this.declarations = declarations;
        this.summaries = summaries;
    }

    List<Problem> check(MethodState body) {
        boolean writes = body.place().permission() instanceof Permission.FencedWrite
                || body.calls().values().stream().anyMatch(summaries::sharesClaim);
        if (!writes || body.code().isEmpty()) {
            return List.of();
        }
        List<Problem> problems = new ArrayList<>();
        Set<TableName> locked = new HashSet<>();
        for (Expression call : callsInOrder(body)) {
            for (RowAccess access : accesses(body, call, 0)) {
                if (access.locks()) {
                    locked.add(access.table());
                } else if (!locked.contains(access.table())) {
                    visited.clear();
                    stores(body, new Taint(body.code().get(0), Set.of(), Set.of(call.span())), access.table(), 0)
                            .forEach(
                                    write -> problems.add(
                                            new Problem(
                                                    Rule.UnlockedRead,
                                                    write,
                                                    Optional.of(access.table().toString()),
                                                    "This write stores a value computed from an unlocked read of "
                                                            + access.table()
                                                            + ", so an update between the two is lost.",
                                                    Optional.of(
                                                            "Read with SELECT ... FOR UPDATE in the same transaction, use FencedRead, or compute the value in the UPDATE."))));
                }
            }
        }
        return problems;
    }

    private static List<Expression> callsInOrder(MethodState body) {
        return body.calls().keySet().stream()
                .sorted(Comparator.comparingInt(call -> call.span().end()))
                .toList();
    }

    private List<RowAccess> direct(MethodState body, Expression call) {
        return body.executedBy(call).stream()
                .flatMap(each -> RowAccess.of(each.use(), declarations).stream())
                .toList();
    }

    private List<RowAccess> accesses(MethodState body, Expression call, int depth) {
        if (Optional.ofNullable(body.calls().get(call))
                .filter(site -> site.owner().equals(FencingRuntime.READ))
                .isPresent()) {
            return declarations.fenced().stream()
                    .map(table -> new RowAccess(table.name(), true, List.of(), List.of()))
                    .toList();
        }
        Optional<Callee> callee = Optional.ofNullable(body.calls().get(call)).flatMap(CallSite::callee);
        if (callee.isEmpty() || !body.executedBy(call).isEmpty() || depth >= Budget.MAX_CALL_DEPTH) {
            return direct(body, call);
        }
        if (ofCallees.putIfAbsent(callee.get(), List.of()) == null) {
            Stream<RowAccess> inCode = summaries.bodies(callee.get()).stream()
                    .flatMap(inner ->
                            callsInOrder(inner).stream().flatMap(each -> accesses(inner, each, depth + 1).stream()));
            ofCallees.put(
                    callee.get(),
                    Stream.concat(annotated(body, callee.get()), inCode)
                            .distinct()
                            .toList());
        }
        return ofCallees.getOrDefault(callee.get(), List.of());
    }

    /** Returns the calls that store a tainted value in the table. */
    private List<Span> stores(MethodState body, Taint taint, TableName table, int depth) {
        return callsInOrder(body).stream()
                .filter(call -> storesInCallee(body, call, taint, table, depth)
                        || direct(body, call).stream().anyMatch(access -> access.overwrites(table, taint::reaches)))
                .map(Expression::span)
                .toList();
    }

    private boolean storesInCallee(MethodState body, Expression expression, Taint taint, TableName table, int depth) {
        Optional<Callee> callee = Optional.ofNullable(body.calls().get(expression))
                .filter(summaries::sharesClaim)
                .flatMap(CallSite::callee);
        Optional<Method> method = callee.flatMap(body.module().methods()::declaration);
        if (method.isEmpty() || !(expression instanceof Expression.Call call) || depth >= Budget.MAX_CALL_DEPTH) {
            return false;
        }
        List<Parameter> parameters = method.get().parameters();
        List<Integer> tainted = IntStream.range(
                        0, Math.min(parameters.size(), call.arguments().size()))
                .filter(i -> taint.reaches(call.arguments().get(i).span()))
                .boxed()
                .toList();
        if (tainted.isEmpty() || !visited.add(List.of(callee, tainted))) {
            return false;
        }
        for (MethodState inner : summaries.bodies(callee.orElseThrow())) {
            Set<String> names = tainted.stream()
                    .map(inner.place().method().orElseThrow().parameters()::get)
                    .map(Parameter::name)
                    .collect(Collectors.toSet());
            if (!stores(inner, new Taint(inner.code().get(0), names, Set.of()), table, depth + 1)
                    .isEmpty()) {
                return true;
            }
        }
        List<Span> bound = tainted.stream().map(i -> parameters.get(i).span()).toList();
        return annotated(body, callee.get()).anyMatch(access -> access.overwrites(table, bound::contains));
    }

    private Stream<RowAccess> annotated(MethodState caller, Callee callee) {
        return AnnotationSql.of(caller.module(), callee).stream()
                .flatMap(use -> RowAccess.of(use, declarations).stream());
    }
}
