package dev.fencing.java.reporting.earlier;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.EarlierReports;
import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lists what earlier releases reported in the place of a finding about a claim table. */
public final class EarlierClaimReports {
    private EarlierClaimReports() {}

    /**
     * For a query in a claim method. 0.9.0 could not follow the epoch that JdbcClient reads, and rejected it where it
     * is used. Up to 0.14.0, typed JPQL was reported where the query is created, and not where it runs.
     */
    public static Stream<CallPaths.Write> ofEpochQuery(MethodState body, Span query) {
        EarlierPlaces places = new EarlierPlaces(body.module());
        BodySyntax syntax = body.syntax();
        Member member = body.types().member();
        Stream<CallPaths.Write> uses = syntax.calls().stream()
                .filter(call -> call.span().contains(query))
                .flatMap(syntax::withUses)
                .map(use -> places.ofCode(Rule.EpochNotFromClaim, member, use.span()));
        Stream<CallPaths.Write> creations = syntax.calls().stream()
                .filter(call -> call.span().equals(query))
                .flatMap(call -> syntax.chain(call).skip(1))
                .filter(Expression.Call.class::isInstance)
                .map(step -> places.ofCode(Rule.UnfencedClaim, member, step.span()));
        return Stream.concat(uses, creations);
    }

    /** For a ticket that may repeat. 0.9.0 reported the statement itself if it did not know its statuses. */
    public static Stream<CallPaths.Write> ofRepeatedTicket(MethodState body, SqlUse claim, List<TableName> tables) {
        EarlierPlaces places = new EarlierPlaces(body.module());
        return tables.stream()
                .map(table -> places.ofStatement(
                        Rule.UnfencedClaim, body.place().member().orElseThrow(), claim, table.toString()));
    }

    /**
     * For a reaper's untested count. 0.9.0 rejected the epoch that a reaper passes on, either at the call or at the
     * statement.
     */
    public static Stream<CallPaths.Write> ofReaperCall(
            MethodState body, Expression call, DeclaredSql declared, MethodSummaries summaries) {
        ProgramIndex module = body.module();
        EarlierPlaces places = new EarlierPlaces(module);
        Member reaper = body.place().member().orElseThrow();
        Stream<Member> helpers = call instanceof Expression.Call direct
                ? CallGraph.of(module).body(reaper).targets(direct).stream().flatMap(places::withCallees)
                : Stream.empty();
        Stream<CallPaths.Write> statements = helpers.flatMap(helper -> {
            Callee callee = module.methods().callee(helper);
            Stream<SqlUse> uses = Stream.concat(
                    declared.uses(callee).stream(),
                    summaries.body(callee).stream().flatMap(each -> each.uses().stream()));
            return uses.flatMap(use -> EpochTypes.of(module).tables().stream()
                    .map(table -> places.ofStatement(
                            Rule.EpochNotFromClaim, helper, use, table.name().toString())));
        });
        return Stream.concat(Stream.of(places.ofCode(Rule.EpochNotFromClaim, reaper, call.span())), statements);
    }

    /**
     * For a worker's call of a {@code @NonJobWriter}. 0.9.0 allowed such a writer no upsert, and reported that
     * statement instead of the call.
     *
     * @param changes gives the statements with which a member may change a job that a worker holds
     */
    public static Optional<EarlierReports> ofWriterCall(
            ProgramIndex module, Member writer, TableName table, Function<Member, Stream<SqlUse>> changes) {
        EarlierPlaces places = new EarlierPlaces(module);
        Function<Member, Stream<CallPaths.Write>> reportsIn = member -> changes.apply(member)
                .map(use -> places.ofStatement(Rule.UnfencedAcknowledgement, member, use, table.toString()));
        List<CallPaths.Write> reports = Budget.separately(
                        () -> places.withCallees(writer).flatMap(reportsIn).toList())
                .orElse(List.of());
        return EarlierReports.EachWrite.of(reports.stream());
    }
}
