package dev.fencing.code.checks.results;

import dev.fencing.budget.Budget;
import dev.fencing.code.cfg.Fixpoint;
import dev.fencing.code.checks.file.AnnotationSql;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.scope.SourceText;
import dev.fencing.code.state.CallSite;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.code.summary.RowAccess;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.Span;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.SqlUse;
import dev.fencing.table.Declarations;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the values that select the rows of a fenced update, such as the {@code id} in {@code store.set(id, 5)}. */
final class UpdateKeys {

    private final ProgramIndex module;
    private final Declarations declarations;
    private final MethodSummaries summaries;
    private final Fixpoint<Callee, Integer> positions =
            new Fixpoint<>(callee -> Budget.separately(() -> parameters(callee)).orElse(Set.of()));

    UpdateKeys(ProgramIndex module, Declarations declarations, MethodSummaries summaries) {
        this.module = module;
        this.declarations = declarations;
        this.summaries = summaries;
    }

    /** Returns the source texts of those that select the rows of every update in a body, or in its callees. */
    Set<String> in(MethodState body) {
        List<Set<String>> ofUpdates = new ArrayList<>();
        for (Expression each : body.callsInOrder()) {
            List<Span> keys = new ArrayList<>();
            body.executedBy(each).forEach(executed -> of(executed.use()).forEach(keys::add));
            if (each instanceof Expression.Call call) {
                body.site(call).flatMap(CallSite::callee).stream()
                        .flatMap(callee -> positions.get(callee).stream())
                        .filter(position -> position < call.arguments().size())
                        .forEach(position ->
                                keys.add(call.arguments().get(position).span()));
            }
            if (!keys.isEmpty() || isUpdate(body, each)) {
                ofUpdates.add(keys.stream()
                        .map(key -> SourceText.compact(body.file(), key))
                        .collect(Collectors.toSet()));
            }
        }
        return ofUpdates.stream()
                .flatMap(Set::stream)
                .filter(key -> ofUpdates.stream().allMatch(keys -> keys.contains(key)))
                .collect(Collectors.toSet());
    }

    private boolean isUpdate(MethodState body, Expression call) {
        return body.executedBy(call).stream()
                .flatMap(executed -> RowAccess.of(executed.use(), module.sql(), declarations::fenced).stream())
                .anyMatch(access -> !access.stored().isEmpty());
    }

    private Set<Integer> parameters(Callee callee) {
        List<Parameter> all =
                module.methods().declaration(callee).map(Method::parameters).orElse(List.of());
        // A repository's method has its statement in an annotation.
        List<Span> declared =
                AnnotationSql.of(module, callee).stream().flatMap(this::of).toList();
        Set<String> inBody = new HashSet<>();
        summaries.bodies(callee).forEach(body -> inBody.addAll(in(body)));
        return IntStream.range(0, all.size())
                .filter(i -> declared.contains(all.get(i).span())
                        || inBody.contains(all.get(i).name()))
                .boxed()
                .collect(Collectors.toSet());
    }

    private Stream<Span> of(SqlUse use) {
        return RowAccess.of(use, module.sql(), declarations::fenced).stream().flatMap(access -> access.keys().stream());
    }
}
