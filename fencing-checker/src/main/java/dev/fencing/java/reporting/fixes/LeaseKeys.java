package dev.fencing.java.reporting.fixes;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.jobs.summaries.KeyValue;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.reporting.file.MethodWrites;
import dev.fencing.java.reporting.fixes.WrittenRows.Rows;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Trees;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the key for the name of a suggested lease. Two names do not fence each other, so calls with different keys
 * must write different rows. Where the code does not show that, there is no key.
 */
final class LeaseKeys {

    /**
     * The key of a method's calls.
     *
     * @param suffix the end of the name, such as <code>-#{#event.customerId}</code>, or else an empty string
     * @param columns each table with the columns that hold those values, as in {@code account-customer-id}
     */
    record Key(String suffix, List<String> columns) {
        static final Key NONE = new Key("", List.of());
    }

    private final CallGraph graph;
    private final Map<Member, Set<Rows>> known = new HashMap<>();
    private final Map<Member, Key> keysByMember = new HashMap<>();
    private final Function<Member, Set<Rows>> search;

    LeaseKeys(OrmAnalysis orm, Paths paths, MethodWrites writes) {
        this.graph = orm.graph();
        this.search = member -> Budget.separately(() -> new WrittenRows(orm, paths, writes).of(member, 0))
                .orElse(Set.of(WrittenRows.UNKNOWN));
    }

    Key of(Member member) {
        return new JobAdvice(graph).takesData(member) && !isHandler(member)
                ? keysByMember.computeIfAbsent(member, this::find)
                : Key.NONE;
    }

    /** Whether a method is known to write only new rows of a table, as with {@code save(new Order())}. */
    boolean onlyInserts(Member member, String table) {
        Set<Rows> all = rows(member);
        List<Rows> own = all.stream().filter(each -> each.table().equals(table)).toList();
        return !own.isEmpty() && own.stream().allMatch(Rows::areNew) && !all.contains(WrittenRows.UNKNOWN);
    }

    private Set<Rows> rows(Member member) {
        return known.computeIfAbsent(member, search);
    }

    /** A dispatcher passes its handlers an optional setting, and a name with a null in it fails the call. */
    private boolean isHandler(Member member) {
        return graph.overridden(member)
                .anyMatch(each -> BackgroundWork.isHandlerMethod(
                        each.in().type().name(), each.method().name()));
    }

    private Key find(Member member) {
        Map<String, List<Rows>> byTable = rows(member).stream().collect(Collectors.groupingBy(Rows::table));
        // A table that only gets new rows, such as an outbox, has nothing to overwrite.
        byTable.values().removeIf(writes -> writes.stream().allMatch(Rows::areNew));
        // The values are in the order of their columns, so that two methods give one row the same name.
        Map<String, Map<String, KeyValue>> keys = new TreeMap<>();
        byTable.forEach((table, writes) -> keys.put(table, commonKey(writes)));
        Map<KeyValue, String> expressions = new LinkedHashMap<>();
        keys.values().stream()
                .flatMap(key -> key.values().stream())
                .filter(value -> keys.values().stream().allMatch(key -> key.containsValue(value)))
                .forEach(value -> expression(member, value).ifPresent(text -> expressions.put(value, text)));
        if (expressions.isEmpty()) {
            return Key.NONE;
        }
        List<String> columns = keys.entrySet().stream()
                .map(each -> columns(each.getKey(), each.getValue(), expressions.keySet()))
                .toList();
        return new Key(String.join("", expressions.values()), columns);
    }

    private static String columns(String table, Map<String, KeyValue> key, Set<KeyValue> values) {
        return values.stream()
                .flatMap(value -> key.keySet().stream().filter(column -> value.equals(key.get(column))))
                .collect(Collectors.joining("-", table + "-", ""))
                .replace('_', '-');
    }

    /** Returns the columns that have the same value in all writes of a table. */
    private static Map<String, KeyValue> commonKey(List<Rows> writes) {
        Map<String, KeyValue> key = new TreeMap<>(writes.get(0).key());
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
