package dev.fencing.java.jobs.summaries;

import dev.fencing.finding.WriteContext;
import dev.fencing.java.flow.locks.Locks;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.assumptions.Assumptions;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.tables.RowLock;
import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds to the context of a statement its configured table and the origin of its bound values. */
public final class StatementContext {

    private StatementContext() {}

    public static WriteContext of(MethodState body, SqlUse use, WriteContext context) {
        BoundValueTracer values = new BoundValueTracer(body);
        return context.with(
                tables(body.module(), body.place().in(), body.place().method()),
                new InTransaction(
                        body.module(),
                        body.place().member(),
                        () -> executing(body, use),
                        (name, ordinal) -> values.boundTo(use, name, ordinal)));
    }

    /** The same where nothing else is known about the statement. */
    public static WriteContext of(MethodState body, SqlUse use) {
        return of(body, use, WriteContext.NONE);
    }

    /** The same for a method that has no body, and so binds no values itself. */
    public static WriteContext configured(
            ProgramIndex module, Known in, Optional<Method> method, WriteContext context) {
        return context.with(
                tables(module, in, method),
                new InTransaction(module, method.map(each -> new Member(in, each)), Set::of, context.values()));
    }

    /** Returns the tables of the innermost {@code @ConfiguredTable}. */
    private static List<TableName> tables(ProgramIndex module, Known in, Optional<Method> method) {
        return Stream.concat(
                        method.stream().map(Method::annotations),
                        module.withEnclosing(in).stream()
                                .map(each -> each.type().annotations()))
                .flatMap(annotations -> module.names(in.file()).ours(annotations, "ConfiguredTable").stream())
                .limit(1)
                .flatMap(annotation -> module.strings(annotation, "value", in).stream())
                .map(Names::table)
                .toList();
    }

    /** A statement that its method also returns may be executed anywhere. */
    private static Set<Span> executing(MethodState body, SqlUse use) {
        return body.callsInOrder().stream()
                .filter(call -> !use.is(SqlUse.Trait.RETURNED)
                        && body.executedBy(call).stream()
                                .anyMatch(each -> each.use().equals(use)))
                .map(Expression::span)
                .collect(Collectors.toSet());
    }

    /** The values of a statement, whose transaction is followed only if a rule asks. */
    private record InTransaction(
            ProgramIndex module, Optional<Member> member, Supplier<Set<Span>> calls, WriteContext.Values bound)
            implements WriteContext.Values {

        @Override
        public Optional<BoundValue> boundTo(String name, int ordinal) {
            return bound.boundTo(name, ordinal);
        }

        @Override
        public RowLock selectHeldRow() {
            return member.map(each -> Locks.of(module).onRowOf(each, calls.get()))
                    .orElse(RowLock.NONE);
        }

        @Override
        public boolean commitWithCheck() {
            return member.filter(each -> Locks.of(module).commitsWithCheck(each, calls.get()))
                    .isPresent();
        }

        @Override
        public boolean areOfAssumedCheck() {
            return member.filter(each -> Assumptions.of(module).covers(Premise.SQL_CHECKS_CLAIM, each))
                    .isPresent();
        }
    }
}
