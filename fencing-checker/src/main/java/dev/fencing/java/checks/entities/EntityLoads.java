package dev.fencing.java.checks.entities;

import dev.fencing.java.flow.state.CallSite;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.entities.LockingLoads;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.summaries.RowAccess;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the loads of entities, such as {@code findById}, as reads of their tables with an epoch column. */
public record EntityLoads(OrmAnalysis orm) {

    /** Returns what a call of a repository or an entity manager reads. */
    public List<RowAccess> of(MethodState body, Expression expression, CallSite site) {
        if (!(expression instanceof Expression.Call call)
                || !orm.hasEpochFence()
                || body.place().member().isEmpty()
                || !(ManagedEntities.isSession(site.owner()) || orm.isRepository(site.owner()))
                || site.is(Operation.WritesOwn.class)
                || site.is(Operation.WritesEntity.class)
                || site.is(Operation.Prepares.class)) {
            return List.of();
        }
        TypedBody typed = orm.graph().body(body.place().member().get());
        LockingLoads locks = new LockingLoads(body.module());
        return typed.targets(call).stream().anyMatch(Member::hasBody)
                ? List.of()
                : reads(typed, call, locks.areTakenBy(typed, call) || isReloaded(typed, locks));
    }

    /** Whether the value of an expression is an entity of the table, or holds some. */
    public boolean isEntity(MethodState body, Expression value, TableName table) {
        return tables(body.types().type(value).content().name()).anyMatch(table::equals);
    }

    /** Returns the expressions of a body that get one of the given columns from an entity of the table. */
    public Stream<Expression> getters(MethodState body, TableName table, Set<String> columns) {
        Entities entities = Entities.of(body.module());
        Set<String> attributes = orm.entities().all().stream()
                .filter(entity -> tables(entity.className()).anyMatch(table::equals))
                .flatMap(entity -> columns.stream().map(column -> entities.attribute(entity, column)))
                .map(name -> name.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
        return body.syntax().expressions().stream()
                .filter(each -> attributes.contains(property(each).toLowerCase(Locale.ROOT)));
    }

    /** A load under a lock, such as by {@code refresh}, replaces what an earlier load has read. */
    private static boolean isReloaded(TypedBody body, LockingLoads locks) {
        return locks.reloaded(body).findAny().isPresent();
    }

    private static String property(Expression access) {
        if (access instanceof Expression.Call call) {
            // In map(Stock::getQuantity), the value is that of the whole call.
            return call.arguments().isEmpty()
                    ? Names.property(call.name())
                    : call.arguments().get(0) instanceof Expression.Reference getter
                            ? Names.property(getter.name())
                            : "";
        }
        return access instanceof Expression.Select ? Trees.nameOf(access) : "";
    }

    private List<RowAccess> reads(TypedBody body, Expression value, boolean locks) {
        return tables(body.type(value).content().name())
                .map(table -> RowAccess.read(table, locks))
                .toList();
    }

    private Stream<TableName> tables(String type) {
        return orm.entities().of(type).stream()
                .flatMap(entity -> orm.entities().fenced(entity.rows()).stream())
                .filter(FencedTable::hasEpochColumn)
                .map(FencedTable::name)
                .distinct();
    }
}
