package dev.fencing.java.reporting.earlier;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.EarlierReports;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.evaluation.EvaluatedBody;
import dev.fencing.java.flow.state.EnclosingMember;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.paths.CodeSummaryBuilder;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.tables.ClaimTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps a build green that has accepted a write whose MyBatis-Plus wrapper passes through a helper. Releases up to
 * 0.9.0 saw only a part of such a statement, or none of it, and reported it as unfenced.
 */
public record EarlierWrappers(ProgramIndex module) {

    /** The rules about a caller of a write, which apply only once its statement is understood. */
    private static final Set<Rule> OF_CALLERS =
            Set.of(Rule.FencedResultIgnored, Rule.FencedOutSwallowed, Rule.EpochNotFromClaim);

    /** Returns a finding about a wrapper's statement with the digest by which baselines know it. */
    public Finding addTo(Finding finding, MethodState body, SqlUse use) {
        Finding known = statement(body.place(), use.at()).map(finding::about).orElseGet(finding::withoutStatement);
        if (finding.rule() == Rule.UnfencedAcknowledgement) {
            return known;
        }
        return replacing(known, write(body, use, finding.table().orElse("")).stream());
    }

    /** Returns a finding about a caller with the writes that were reported in its place. */
    public Finding addTo(Finding finding, Member member, MethodSummaries summaries) {
        if (!OF_CALLERS.contains(finding.rule()) || EarlierPlaces.hasMoved(finding) || !usesWrappers()) {
            return finding;
        }
        return Budget.separately(() -> reached(member, new Span(finding.start(), finding.end()), summaries))
                .map(writes -> replacing(finding, writes.stream()))
                .orElse(finding);
    }

    private static Finding replacing(Finding finding, Stream<CallPaths.Write> writes) {
        return finding.replacing(EarlierReports.EachWrite.of(writes).or(finding.identity()::earlier));
    }

    private boolean usesWrappers() {
        return module.files().stream().anyMatch(file -> LibraryTypes.mayUseConditionWrappers(file.text()));
    }

    /** Returns the writes that the calls at a finding run. A catch clause stands for its try statement. */
    private List<CallPaths.Write> reached(Member member, Span finding, MethodSummaries summaries) {
        TypedBody body = CallGraph.of(module).body(member);
        Span at = body.syntax()
                .nodes(Statement.Try.class)
                .filter(attempt ->
                        attempt.catches().stream().anyMatch(each -> each.span().start() == finding.start()))
                .map(attempt -> attempt.body().span())
                .findFirst()
                .orElse(finding);
        Predicate<Span> isThere = call -> call.contains(at) || at.contains(call);
        Stream<Member> callees = body.syntax().calls().stream()
                .filter(call -> isThere.test(call.span()))
                .flatMap(call -> body.targets(call).stream())
                .flatMap(new EarlierPlaces(module)::withCallees)
                .distinct();
        return Stream.concat(
                        writes(member, isThere, summaries),
                        callees.flatMap(each -> writes(each, any -> true, summaries)))
                .toList();
    }

    private Stream<CallPaths.Write> writes(Member member, Predicate<Span> isWanted, MethodSummaries summaries) {
        return summaries.body(module.methods().callee(member)).stream()
                .flatMap(body -> body.uses().stream()
                        .filter(use -> use.is(SqlUse.Trait.OF_HELPER)
                                && member.method().span().contains(use.at())
                                && isWanted.test(use.at()))
                        .flatMap(use -> claimTable(use).flatMap(table -> write(body, use, table)).stream()));
    }

    private Optional<String> claimTable(SqlUse use) {
        return Expansion.strings(use.text())
                .findFirst()
                .flatMap(sql -> Stream.of(sql.split("\\s+"))
                        .flatMap(word -> EpochTypes.of(module).tables().stream()
                                .map(ClaimTable::name)
                                .filter(Names.table(word)::matches))
                        .findFirst())
                .map(Object::toString);
    }

    /** Returns a write as it was reported: in the method that executes it, which may be a helper of this one. */
    private Optional<CallPaths.Write> write(MethodState body, SqlUse use, String table) {
        return CallGraph.of(module)
                .positions(body.file())
                .methodAround(use.at())
                .map(member -> {
                    EnclosingMember place = body.place().member().equals(Optional.of(member))
                            ? body.place()
                            : EvaluatedBody.of(module, member.in(), member.method())
                                    .body()
                                    .place();
                    return new EarlierPlaces(module)
                            .of(
                                    Rule.UnfencedAcknowledgement,
                                    member,
                                    use.at(),
                                    table,
                                    statement(place, use.at()),
                                    CodeSummaryBuilder.name(member));
                });
    }

    /** Returns what a method shows of the statement of a call if no wrapper is followed through a helper. */
    private Optional<StatementDigest> statement(EnclosingMember place, Span call) {
        return place.method()
                .flatMap(any -> Budget.separately(
                        () -> EvaluatedBody.withoutWrapperHelpers(module, place).body().uses().stream()
                                .filter(use -> use.at().equals(call) && use.is(SqlUse.Trait.BUILT))
                                .flatMap(new EarlierPlaces(module)::digests)
                                .distinct()
                                .toList()))
                .flatMap(all -> all.stream().reduce(StatementDigest::and));
    }
}
