package dev.fencing.java.jobs.summaries;

import dev.fencing.java.flow.models.mybatis.MapperScripts;
import dev.fencing.java.flow.results.CallFacts;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.DerivedQuery;
import dev.fencing.java.libraries.EntityMapping;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.SpringTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.claim.ClaimOutput;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.check.RowOfStatement;
import dev.fencing.sqlrules.check.StatementRole;
import dev.fencing.sqlrules.parse.BindParameters;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the row that a call writes or looks for. It binds the calling method's variables to the {@link RowOfStatement}
 * of the statement, so that {@link DeletedRowLookup} can compare the rows of two calls.
 */
public final class RowOfCall {

    /** The rows of a table with these values. A value that is not known is empty. */
    public record Row(TableName table, Map<String, Optional<KeyValue>> key) {
        Row at(TypedBody caller, Expression.Call call, TypedBody callee) {
            Map<String, Optional<KeyValue>> passed = new HashMap<>();
            key.forEach((column, value) -> passed.put(column, value.flatMap(each -> each.at(caller, call, callee))));
            return new Row(table, passed);
        }

        boolean includes(Row other) {
            return table.equals(other.table)
                    && !key.containsValue(Optional.<KeyValue>empty())
                    && other.key.entrySet().containsAll(key.entrySet());
        }
    }

    /** A query for a row, with what it gives if there is none. */
    record Lookup(Row row, NoRow otherwise) {}

    /** A statement, with the method whose variables are bound to it. */
    private record Bound(Member member, SqlUse use, ParsedSql sql) {}

    private final CallGraph graph;
    private final MethodSummaries summaries;
    private final Function<Callee, List<SqlUse>> declared;

    public RowOfCall(CallGraph graph, MethodSummaries summaries, Function<Callee, List<SqlUse>> declared) {
        this.graph = graph;
        this.summaries = summaries;

        this.declared = declared;
    }

    /** Returns the values by which one of a method's own statements selects its rows. */
    public Row selected(Member member, SqlUse use, ParsedSql sql, RowOfStatement rows) {
        return row(rows, new Bound(member, use, sql));
    }

    /** Returns the row whose refusal a call reports, if there is only one. */
    Optional<Row> written(MethodState body, Expression.Call call, Set<Member> visited) {
        if (!statements(body, call).isEmpty()) {
            return executed(body, call).flatMap(this::written);
        }
        TypedBody caller = body.typed();
        return target(caller, call)
                .filter(visited::add)
                .flatMap(callee -> writtenIn(callee, visited).map(row -> row.at(caller, call, graph.body(callee))));
    }

    /** Returns the row that a library, a mapper or a repository looks for in this call. */
    Optional<Lookup> lookedUp(MethodState body, Expression.Call call) {
        if (!statements(body, call).isEmpty()) {
            Operation.Outcome outcome = body.executedBy(call).get(0).outcome();
            return executed(body, call)
                    .flatMap(query -> lookedUp(query, output -> NoRow.ofLibrary(body.types(), call, outcome, output)));
        }
        TypedBody caller = body.typed();
        if (caller.targets(call).isEmpty()) {
            return derived(caller, call);
        }
        Member method = target(caller, call).orElse(null);
        if (method == null || method.hasBody()) {
            return Optional.empty();
        }
        Callee callee = graph.module().methods().callee(method);
        List<SqlUse> queries = declared.apply(callee);
        if (queries.isEmpty()) {
            return derived(caller, call);
        }
        return only(method, queries)
                .flatMap(query -> lookedUp(query, output -> NoRow.ofDeclared(graph.module(), callee, output)))
                .map(found -> new Lookup(found.row().at(caller, call, graph.body(method)), found.otherwise()));
    }

    /** Returns the one method that a call runs, unless a cache or a fallback may answer for it. */
    Optional<Member> target(TypedBody caller, Expression.Call call) {
        List<Member> bodies = caller.targetsWithBody(call);
        return only(bodies.isEmpty() ? caller.targets(call) : bodies)
                .filter(method -> graph.annotations(method).stream()
                                .noneMatch(each -> SpringTransactions.intercepts(Names.simple(each.type())))
                        && graph.methodAnnotations(method).noneMatch(SpringTransactions::intercepts));
    }

    private Optional<Row> writtenIn(Member method, Set<Member> visited) {
        Callee callee = graph.module().methods().callee(method);
        if (!method.hasBody()) {
            return only(method, declared.apply(callee)).flatMap(this::written);
        }
        return summaries.body(callee).flatMap(body -> {
            CallFacts facts = summaries.facts(body);
            return only(body.callsInOrder().stream()
                            .filter(call -> facts.summary(call).result().isPresent()
                                    || facts.summary(call).hides())
                            .toList())
                    .flatMap(write -> written(body, body.syntax().asCall(write), visited));
        });
    }

    private Optional<Row> written(Bound statement) {
        return only(statement.sql().writes())
                .flatMap(RowOfStatement::of)
                .map(rows -> row(rows, statement))
                .filter(row -> epochColumn(row).isPresent());
    }

    private Optional<Lookup> lookedUp(Bound query, Function<ClaimOutput, NoRow> otherwise) {
        return RowOfStatement.lookup(query.sql()).flatMap(lookup -> {
            Optional<Entity> entity = entity(lookup.rows(), query);
            Row row = row(lookup.rows(), query);
            // A NULL in any other column could look like a missing row.
            boolean hasValue = lookup.column()
                    .map(name -> column(entity, name))
                    .map(name -> row.key().containsKey(name) || epochColumn(row).equals(Optional.of(name)))
                    .orElse(true);
            return hasValue && entity.map(this::showsEveryRow).orElse(true)
                    ? Optional.of(new Lookup(row, otherwise.apply(lookup.output())))
                    : Optional.empty();
        });
    }

    /** Spring Data derives {@code existsById}, {@code findById} and {@code existsByShopAndSku} from their names. */
    private Optional<Lookup> derived(TypedBody caller, Expression.Call call) {
        Optional<Entity> entity = caller.stored(caller.type(caller.receiver(call)))
                .flatMap(type -> Entities.of(graph.module()).of(type.name()))
                .filter(this::showsEveryRow);
        List<String> parts = DerivedQuery.ofKnownQuery(call.name())
                .map(DerivedQuery::requiredParts)
                .orElse(List.of());
        boolean exists = call.name().startsWith("existsBy");
        boolean finds = call.name().equals("findById") && caller.targets(call).isEmpty();
        if (entity.isEmpty()
                || !(exists || finds)
                || parts.isEmpty()
                || parts.size() != call.arguments().size()) {
            return Optional.empty();
        }
        Map<String, Optional<KeyValue>> key = new HashMap<>();
        for (int i = 0; i < parts.size(); i++) {
            String part = parts.get(i);
            Optional<Attribute> attribute = only(attributes(entity.get())
                    .filter(each -> parts.equals(List.of("Id"))
                            ? each.annotation("Id").isPresent()
                            : each.name().equalsIgnoreCase(part))
                    .toList());
            if (attribute.isEmpty()) {
                return Optional.empty();
            }
            key.merge(
                    column(entity, attribute.get().name()),
                    KeyValue.of(caller, call.arguments().get(i)),
                    (one, other) -> Optional.empty());
        }
        return table(entity.get()).map(table -> new Lookup(new Row(table, key), exists ? NoRow.FALSE : NoRow.EMPTY));
    }

    private Row row(RowOfStatement rows, Bound statement) {
        Optional<Entity> entity = entity(rows, statement);
        Map<String, Optional<KeyValue>> key = new HashMap<>();
        rows.values().forEach((name, term) -> key.put(column(entity, name), value(term, statement)));
        return new Row(entity.flatMap(this::table).orElse(rows.table()), key);
    }

    private Optional<KeyValue> value(Term term, Bound statement) {
        if (!(term instanceof Term.Parameter parameter)) {
            return Optional.of(KeyValue.literal(term.toString()));
        }
        Member member = statement.member();
        TypedBody body = graph.body(member);
        StatementRole.Bind bind = RowOfStatement.bind(statement.sql(), parameter);
        Optional<SqlUse.Bound> bound =
                statement.use().bound(bind.name(), bind.ordinal(), BindParameters.in(statement.sql()));
        // An array, a map or a bean binds several values at one place, so only a single value counts.
        if (!member.hasBody()) {
            return bound.flatMap(each -> member.method().parameters().stream()
                            .filter(own -> own.span().equals(each.at()) && Containers.isValue(own.type()))
                            .findFirst())
                    .map(own -> KeyValue.of(body.syntax().declaredBy(own)));
        }
        Expression argument = bound.filter(SqlUse.Bound::exact)
                .flatMap(each -> summaries
                        .body(graph.module().methods().callee(member))
                        .flatMap(state -> new BoundValueTracer(state).traced())
                        .flatMap(values -> values.argumentAt(each.at())))
                .orElse(null);
        if (argument == null) {
            return Optional.empty();
        }
        String type = body.type(argument).name();
        // A statement that is prepared step by step may have been bound before its variable changed.
        boolean mayBeOutdated =
                body.syntax().isReassigned(argument) && !statement.use().at().contains(argument.span());
        return Containers.isContainer(type) || graph.isApplication(type) || mayBeOutdated
                ? Optional.empty()
                : KeyValue.of(body, argument);
    }

    private Optional<Bound> executed(MethodState body, Expression call) {
        return only(body.types().member(), statements(body, call));
    }

    /** Any string that is passed to a method which returns a count is recorded as executed, even a status. */
    private static List<SqlUse> statements(MethodState body, Expression call) {
        return new BoundValueTracer(body).executedBy(call);
    }

    private Optional<Entity> entity(RowOfStatement rows, Bound statement) {
        boolean namesEntity = statement.use().language() == Operation.Language.ENTITIES;
        return namesEntity ? only(Entities.of(graph.module()).inQueries(rows.table())) : Optional.empty();
    }

    private boolean showsEveryRow(Entity entity) {
        List<Known> types = mappedTypes(entity).toList();
        long entities = types.stream()
                .filter(type -> Trees.hasAnnotation(type.type().annotations(), "Entity"))
                .count();
        // The query of a subclass also tests the discriminator.
        if (table(entity).isEmpty() || entities > 1) {
            return false;
        }
        return types.stream()
                        .noneMatch(type -> Names.hasAnnotation(type.type().annotations(), EntityMapping::hidesRows))
                && attributes(entity)
                        .noneMatch(each -> Names.hasAnnotation(each.annotations(), EntityMapping::hidesRows));
    }

    private Optional<TableName> table(Entity entity) {
        return only(entity.rows().stream()
                .filter(name -> summaries.sql().outcomes().epochColumn(name).isPresent())
                .toList());
    }

    private String column(Optional<Entity> entity, String name) {
        return entity.stream()
                .flatMap(this::attributes)
                .filter(each -> each.name().equalsIgnoreCase(name))
                .findFirst()
                .map(each -> each.column(graph.module()))
                .orElse(name);
    }

    private Stream<Attribute> attributes(Entity entity) {
        return mappedTypes(entity).flatMap(Known::fields).map(field -> Attribute.of(graph.module(), field));
    }

    private Stream<Known> mappedTypes(Entity entity) {
        return graph.module().withSupertypes(entity.className()).stream()
                .flatMap(type -> graph.module().mappedType(type).stream());
    }

    private Optional<String> epochColumn(Row row) {
        return summaries.sql().outcomes().epochColumn(row.table());
    }

    private Optional<Bound> only(Member member, List<SqlUse> uses) {
        return only(uses)
                .flatMap(use -> only(Expansion.of(use.text()))
                        .flatMap(text -> MapperScripts.of(text, use.language()))
                        .flatMap(RowOfCall::only)
                        .map(text -> new Bound(member, use, graph.module().sql().parse(text.atUse()))));
    }

    static <T> Optional<T> only(List<T> all) {
        return all.size() == 1 ? Optional.of(all.get(0)) : Optional.empty();
    }
}
