package dev.fencing.code.checks.entities;

import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.entity.RowLocks;
import dev.fencing.code.library.ManagedEntities;
import dev.fencing.code.library.Operation;
import dev.fencing.code.mapping.Entities;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.state.CallSite;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.summary.RowAccess;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import dev.fencing.table.FencedTable;
import dev.fencing.table.TableName;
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
        RowLocks locks = new RowLocks(body.module());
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
    private static boolean isReloaded(TypedBody body, RowLocks locks) {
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
