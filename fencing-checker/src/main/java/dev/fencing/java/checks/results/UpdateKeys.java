package dev.fencing.java.checks.results;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.queries.AnnotationSql;
import dev.fencing.java.flow.state.CallSite;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.jobs.summaries.RowAccess;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.tables.Declarations;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the values that select the rows of a fenced update, such as the {@code id} in {@code store.set(id, 5)}. */
final class UpdateKeys {

    /** Stands among the positions of every callee that updates, so that one without a key counts too. */
    private static final int UPDATES = -1;

    private final ProgramIndex module;
    private final Declarations declarations;
    private final MethodSummaries summaries;
    private final Fixpoint<Callee, Integer> positions =
            new Fixpoint<>(callee -> Budget.separately(() -> parameters(callee)).orElse(Set.of(UPDATES)));

    UpdateKeys(ProgramIndex module, Declarations declarations, MethodSummaries summaries) {
        this.module = module;
        this.declarations = declarations;
        this.summaries = summaries;
    }

    /** Returns the source texts of those that select the rows of every update in a body, or in its callees. */
    Set<String> in(MethodState body) {
        return common(ofUpdates(body));
    }

    private static Set<String> common(List<Set<String>> ofUpdates) {
        return ofUpdates.stream()
                .flatMap(Set::stream)
                .filter(key -> ofUpdates.stream().allMatch(keys -> keys.contains(key)))
                .collect(Collectors.toSet());
    }

    private List<Set<String>> ofUpdates(MethodState body) {
        return body.callsInOrder().stream()
                .flatMap(call -> ofCall(body, call).stream())
                .toList();
    }

    /** Returns the source texts of those that select the rows of one call; empty if that call updates nothing. */
    Optional<Set<String>> ofCall(MethodState body, Expression code) {
        List<Span> keys = new ArrayList<>();
        body.executedBy(code).forEach(executed -> of(executed.use()).forEach(keys::add));
        boolean updates = body.executedBy(code).stream().anyMatch(executed -> stores(executed.use()));
        if (code instanceof Expression.Call call) {
            Set<Integer> ofCallee = body.site(call)
                    .flatMap(CallSite::callee)
                    .map(positions::get)
                    .orElse(Set.of());
            updates |= ofCallee.contains(UPDATES);
            ofCallee.stream()
                    .filter(position ->
                            position != UPDATES && position < call.arguments().size())
                    .forEach(position -> keys.add(call.arguments().get(position).span()));
        }
        if (!updates && keys.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                keys.stream().map(key -> SourceText.compact(body.file(), key)).collect(Collectors.toSet()));
    }

    private boolean stores(SqlUse use) {
        return RowAccess.of(use, module.sql(), declarations::fenced).stream()
                .anyMatch(access -> !access.stored().isEmpty());
    }

    private Set<Integer> parameters(Callee callee) {
        List<Parameter> all =
                module.methods().declaration(callee).map(Method::parameters).orElse(List.of());
        // A repository's method has its statement in an annotation.
        List<SqlUse> declared = AnnotationSql.of(module, callee).stream().toList();
        List<Span> declaredKeys = declared.stream().flatMap(this::of).toList();
        List<Set<String>> inBodies = summaries.bodies(callee).stream()
                .flatMap(body -> ofUpdates(body).stream())
                .toList();
        Set<String> names = common(inBodies);
        Set<Integer> found = IntStream.range(0, all.size())
                .filter(i -> declaredKeys.contains(all.get(i).span())
                        || names.contains(all.get(i).name()))
                .boxed()
                .collect(Collectors.toCollection(HashSet::new));
        if (!inBodies.isEmpty() || declared.stream().anyMatch(this::stores)) {
            found.add(UPDATES);
        }
        return found;
    }

    private Stream<Span> of(SqlUse use) {
        return RowAccess.of(use, module.sql(), declarations::fenced).stream().flatMap(access -> access.keys().stream());
    }
}
