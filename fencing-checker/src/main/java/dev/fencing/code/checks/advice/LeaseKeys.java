package dev.fencing.code.checks.advice;

import dev.fencing.budget.Budget;
import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.checks.advice.WrittenRows.Rows;
import dev.fencing.code.checks.file.MethodWrites;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.execution.Links;
import dev.fencing.code.library.Containers;
import dev.fencing.code.paths.Paths;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.summary.KeyValue;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.Trees;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the key for the name of a suggested lease. Two names do not fence each other, so calls with different keys
 * must write different rows. Where the code does not show that, there is no key.
 */
public final class LeaseKeys {

    private final CallGraph graph;
    private final Map<Member, Set<Rows>> known = new HashMap<>();
    private Function<Member, Set<Rows>> search = member -> Set.of(WrittenRows.UNKNOWN);

    private LeaseKeys(CallGraph graph) {
        this.graph = graph;
    }

    public static LeaseKeys of(CallGraph graph) {
        return graph.module().shared(LeaseKeys.class, "", () -> new LeaseKeys(graph));
    }

    /** Supplies the program's writes, which the call graph does not know. */
    public void use(OrmAnalysis orm, Paths paths, MethodWrites writes) {
        known.clear();
        search = member -> Budget.separately(() -> new WrittenRows(orm, paths, writes).of(member, 0))
                .orElse(Set.of(WrittenRows.UNKNOWN));
    }

    /** Returns the end of the name, such as <code>-#{#event.customerId}</code>, or else an empty string. */
    String suffix(Member member) {
        Map<String, List<Rows>> byTable =
                known.computeIfAbsent(member, search).stream().collect(Collectors.groupingBy(Rows::table));
        // A table that only gets new rows, such as an outbox, has nothing to overwrite.
        byTable.values().removeIf(writes -> writes.stream().allMatch(Rows::areNew));
        List<Map<String, KeyValue>> keys =
                byTable.values().stream().map(LeaseKeys::commonKey).toList();
        return keys.stream()
                .flatMap(key -> key.values().stream())
                .filter(value -> keys.stream().allMatch(key -> key.containsValue(value)))
                .flatMap(value -> expression(member, value).stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining());
    }

    /** Returns the columns that have the same value in all writes of a table. */
    private static Map<String, KeyValue> commonKey(List<Rows> writes) {
        Map<String, KeyValue> key = new HashMap<>(writes.get(0).key());
        writes.forEach(each -> key.entrySet().retainAll(each.key().entrySet()));
        // Beside the id, a status or a version would give one row several names.
        if (key.containsKey("id")) {
            key.keySet().retainAll(Set.of("id"));
        }
        return key;
    }

    private Optional<String> expression(Member member, KeyValue value) {
        Parameter parameter = member.method()
                .parameters()
                .get(member.positionOf(value.variable().orElseThrow()));
        NameParts parts = new NameParts(graph);
        String key = parameter.name() + value.path();
        return parts.typeOf(member, parameter, value.path())
                .filter(parts::isPlain)
                .map(type -> "-#{#" + (expectsNull(member, key) ? key.replace(".", "?.") + " ?: 'none'" : key) + "}");
    }

    /** A null in a name fails the call, but the method may be written to ignore a message without a key. */
    private boolean expectsNull(Member member, String key) {
        List<String> steps = List.of(key.split("\\.", -1));
        return Links.of(graph).below(List.of(member)).stream()
                .map(each -> graph.body(each).syntax())
                .flatMap(syntax -> syntax.expressions().stream()
                        .flatMap(LeaseKeys::testedForNull)
                        .flatMap(each -> syntax.sources().ends(each).stream()))
                .anyMatch(each ->
                        steps.contains(Trees.nameOf(each)) || steps.contains(Names.property(Trees.methodOf(each))));
    }

    private static Stream<Expression> testedForNull(Expression test) {
        if (test instanceof Expression.Operation comparison
                && comparison.operands().stream().anyMatch(each -> Trees.isLiteral(each, "null"))) {
            return comparison.operands().stream();
        }
        return test instanceof Expression.Call call && Containers.testsForNull(call.name())
                ? call.arguments().stream()
                : Stream.empty();
    }
}
