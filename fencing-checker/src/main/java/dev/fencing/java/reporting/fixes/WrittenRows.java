package dev.fencing.java.reporting.fixes;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.jobs.entities.EntityChanges;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.jobs.summaries.KeyValue;
import dev.fencing.java.jobs.summaries.RowOfCall;
import dev.fencing.java.libraries.DerivedQuery;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.reporting.file.MethodWrites;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.Writes;
import dev.fencing.sqlrules.check.RowOfStatement;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the parameters by which a method and its callees select the fenced rows that they write. In {@code update("…
 * WHERE id = ?", event.customerId())}, that is {@code event.customerId}. It serves only advice.
 */
final class WrittenRows {

    /**
     * The rows of one write.
     *
     * @param key the columns that are known to equal a parameter, or one of its fields
     */
    record Rows(String table, Map<String, KeyValue> key, boolean areNew) {}

    static final Rows UNKNOWN = new Rows("", Map.of(), false);

    private static final int MAX_DEPTH = 30;

    private final OrmAnalysis orm;
    private final Paths paths;
    private final MethodWrites writes;
    private final Map<Member, Set<Rows>> known = new HashMap<>();

    WrittenRows(OrmAnalysis orm, Paths paths, MethodWrites writes) {
        this.orm = orm;
        this.paths = paths;
        this.writes = writes;
    }

    Set<Rows> of(Member member, int depth) {
        // A recursive call finds this entry.
        Set<Rows> earlier = known.putIfAbsent(member, Set.of(UNKNOWN));
        if (earlier != null || depth > MAX_DEPTH) {
            return earlier != null ? earlier : Set.of(UNKNOWN);
        }
        TypedBody body = orm.graph().body(member);
        Set<Rows> found = new HashSet<>();
        Set<Span> ofEntities = addEntities(body, found);
        addStatements(body, ofEntities, found);
        boolean declaresSql = !member.hasBody() && !found.isEmpty();
        String name = member.method().name();
        if (!member.hasBody()
                && !declaresSql
                && orm.isRepository(member.className())
                && DerivedQuery.ofFinderOrDelete(name).isPresent()
                && DerivedQuery.ofFinder(name).isEmpty()) {
            // A derived delete has no path while its table has an epoch column.
            found.add(UNKNOWN);
        }
        for (PathStep step : paths.steps(member)) {
            // A trigger or compiled code may write any row.
            step.own()
                    .filter(write -> write.indirection().isPresent()
                            || (write.sql().isEmpty()
                                    && !declaresSql
                                    && !ofEntities.contains(write.at().span())))
                    .ifPresent(write -> found.add(UNKNOWN));
        }
        for (Links.Link link : Links.of(orm.graph()).from(member)) {
            of(link.callee(), depth + 1).forEach(rows -> found.add(passed(rows, body, link)));
        }
        known.put(member, found);
        return found;
    }

    private void addStatements(TypedBody body, Set<Span> ofEntities, Set<Rows> found) {
        Member member = body.member();
        if (!MethodWrites.mayHaveStatements(body)) {
            return;
        }
        for (SqlUse use :
                writes.uses(orm.graph().module().methods().callee(member)).toList()) {
            if (use.kind().isPresent() && ofEntities.stream().anyMatch(call -> call.contains(use.at()))) {
                // This SQL only stands in for a save.
                continue;
            }
            if (writes.in(use)
                    .anyMatch(write -> orm.declarations().fenced().stream()
                            .map(FencedTable::name)
                            .anyMatch(write::mayWrite))) {
                writes.texts(use)
                        .forEach(sql -> sql.writes().forEach(write -> found.add(ofStatement(body, use, sql, write))));
            } else if (use.isRun()
                    && writes.texts(use)
                            .anyMatch(sql -> sql.text().text().chars().noneMatch(Character::isLetter))) {
                // The whole statement comes from a caller.
                found.add(UNKNOWN);
            }
        }
    }

    private Rows ofStatement(TypedBody body, SqlUse use, ParsedSql sql, Write write) {
        Optional<RowOfStatement> selected =
                write instanceof Write.Insert insert ? RowOfStatement.ofInsert(insert) : RowOfStatement.of(write);
        if (selected.isEmpty()) {
            return UNKNOWN;
        }
        // A column that the statement changes, such as a status, does not identify a row.
        var values = new HashMap<>(selected.get().values());
        if (write instanceof Write.Update update) {
            update.assignments().forEach(each -> values.remove(each.column()));
        }
        RowOfStatement rows = new RowOfStatement(selected.get().table(), values);
        RowOfCall.Row row = writes.selected(body.member(), use, sql, rows);
        Map<String, KeyValue> key = new HashMap<>();
        row.key()
                .forEach((column, value) ->
                        value.flatMap(each -> ofParameter(body, each)).ifPresent(each -> key.put(column, each)));
        return new Rows(row.table().name(), key, Writes.onlyInserts(write));
    }

    /** Returns the places that change or save an entity. */
    private Set<Span> addEntities(TypedBody body, Set<Rows> found) {
        Set<Span> places = new HashSet<>();
        for (EntityChanges.Site site : orm.changesIn(body.member())) {
            places.add(site.at().span());
            Expression access = Trees.changedBy(site.at()).orElse(site.at());
            // from.transferTo(other) may change its argument too.
            boolean passesEntity = access instanceof Expression.Call call
                    && call.arguments().stream()
                            .anyMatch(each ->
                                    !orm.entities().of(body.type(each).name()).isEmpty());
            for (FencedTable table : orm.changed(body.member(), site).keySet()) {
                found.add(passesEntity ? UNKNOWN : ofEntity(body, body.receiver(access), table.name()));
            }
        }
        for (Expression.Call call : body.syntax().calls()) {
            for (FencedTable table : orm.saved(body, call).keySet()) {
                places.add(call.span());
                found.add(body.savedObject(call)
                        .map(entity -> ofEntity(body, entity, table.name()))
                        .orElse(UNKNOWN));
            }
        }
        return places;
    }

    /** Knows {@code findById(key).orElseThrow()}, and a new entity with a generated id. */
    private Rows ofEntity(TypedBody body, Expression entity, TableName table) {
        Entities.Entity mapped =
                Entities.of(orm.graph().module()).of(body.type(entity).name()).orElse(null);
        if (mapped == null || mapped.rows().stream().noneMatch(table::matches)) {
            return UNKNOWN;
        }
        Expression source = body.syntax()
                .chain(entity)
                .filter(each -> !(each instanceof Expression.Name)
                        && !Set.of("orElseThrow", "get").contains(Trees.methodOf(each)))
                .findFirst()
                .orElse(entity);
        if (source instanceof Expression.Call load
                && ManagedEntities.findsById(load.name())
                && !load.arguments().isEmpty()
                && body.targets(load).isEmpty()) {
            return KeyValue.of(body, load.arguments().get(load.arguments().size() - 1))
                    .flatMap(id -> ofParameter(body, id))
                    .map(id -> new Rows(table.name(), Map.of("id", id), false))
                    .orElse(UNKNOWN);
        }
        boolean isNew = source instanceof Expression.New
                && orm.entities().attributes(mapped).stream()
                        .anyMatch(each -> each.annotation("GeneratedValue").isPresent());
        return new Rows(table.name(), Map.of(), isNew);
    }

    private static Rows passed(Rows rows, TypedBody caller, Links.Link link) {
        Budget.spend(1);
        Map<String, KeyValue> key = new HashMap<>();
        List<Expression> arguments = link.call().arguments();
        if (caller.targets(link.call()).contains(link.callee())
                && arguments.size() == link.callee().method().parameters().size()) {
            rows.key()
                    .forEach((column, value) -> value.variable()
                            .flatMap(parameter -> KeyValue.of(
                                    caller, arguments.get(link.callee().positionOf(parameter))))
                            .flatMap(argument -> ofParameter(caller, argument.then(value.path())))
                            .ifPresent(argument -> key.put(column, argument)));
        }
        return new Rows(rows.table(), key, rows.areNew());
    }

    /** Follows local variables, as in {@code long id = event.id()}, back to a parameter. */
    private static Optional<KeyValue> ofParameter(TypedBody body, KeyValue value) {
        Optional<KeyValue> next = Optional.of(value);
        for (int i = 0; i < MAX_DEPTH && next.isPresent(); i++) {
            LocalVariable variable = next.get().variable().orElse(null);
            if (variable == null || body.syntax().isReassigned(variable.declaration())) {
                break;
            } else if (body.member().positionOf(variable) >= 0) {
                return next;
            }
            String path = next.get().path();
            next = variable.initialValue()
                    .flatMap(each -> KeyValue.of(body, each))
                    .map(each -> each.then(path));
        }
        return Optional.empty();
    }
}
