package dev.fencing.java.jobs.entities;

import dev.fencing.java.libraries.EntityLocking;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.SqlText;
import dev.fencing.sqlrules.parse.TableReads;
import java.util.List;
import java.util.stream.Stream;

/** Finds the calls that load entities and lock their rows: by a lock mode, or by a query such as {@code FOR UPDATE}. */
public record LockingLoads(ProgramIndex module) {

    /** Whether the entities that a call returns are locked. */
    public boolean areTakenBy(TypedBody body, Expression.Call call) {
        return hasLockMode(call)
                || body.targets(call).stream().anyMatch(this::isLockingQuery)
                || (EntityLocking.takesQuery(call.name())
                        && call.arguments().stream()
                                .limit(1)
                                .anyMatch(sql ->
                                        locks(module.strings(sql, body.member().in()))))
                // A query may get its lock mode in a statement of its own.
                || (body.type(body.receiver(call)).isContainer()
                        && body.syntax()
                                .usesOf(body.receiver(call))
                                .flatMap(use -> body.syntax().parent(use).stream())
                                .anyMatch(each -> each instanceof Expression.Call setter && hasLockMode(setter)));
    }

    /** Returns the entities that a member loads again under a lock. */
    public Stream<Expression> reloaded(TypedBody body) {
        return body.syntax().calls().stream()
                .filter(call -> EntityLocking.reloads(call.name()) && hasLockMode(call))
                .map(call -> call.arguments().get(0));
    }

    private static boolean hasLockMode(Expression.Call call) {
        return call.arguments().stream().map(Trees::nameOf).anyMatch(EntityLocking::locksRows);
    }

    private boolean isLockingQuery(Member method) {
        for (Annotation annotation : method.method().annotations()) {
            if (Attribute.constants(annotation, "value").stream().anyMatch(EntityLocking::locksRows)
                    || (EntityLocking.takesQuery(Names.simple(annotation.type()))
                            && locks(module.strings(annotation, "value", method.in())))) {
                return true;
            }
        }
        return false;
    }

    private boolean locks(List<String> queries) {
        return !queries.isEmpty()
                && queries.stream()
                        .allMatch(sql -> TableReads.locksRows(module.sql().parse(SqlText.of(sql))));
    }
}
