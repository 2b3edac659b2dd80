package dev.fencing.java.reporting.earlier;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.EarlierReports;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.evaluation.EpochResults;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.paths.CodeSummaryBuilder;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.sql.syntax.StatementDigest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes what an earlier release reported in the place of a finding, so that its baselines still accept the write.
 */
public record EarlierPlaces(ProgramIndex module) {

    /** Returns a report about the code at a range, which names no table. */
    CallPaths.Write ofCode(Rule rule, Member member, Span at) {
        return of(rule, member, at, "", Optional.empty(), CodeSummaryBuilder.name(member));
    }

    /** The same for a report that names a table. */
    public CallPaths.Write ofCode(Rule rule, Member member, Span at, String table) {
        return of(rule, member, at, table, Optional.empty(), CodeSummaryBuilder.name(member));
    }

    /** Returns a report about a statement. That of a constant was made at its declaration, so it names no member. */
    CallPaths.Write ofStatement(Rule rule, Member member, SqlUse use, String table) {
        boolean isInPlace = Expansion.of(use.text()).stream()
                .allMatch(text -> text.constants().isEmpty());
        return of(
                rule,
                member,
                use.at(),
                table,
                digests(use).distinct().reduce(StatementDigest::and),
                isInPlace ? CodeSummaryBuilder.name(member) : "");
    }

    CallPaths.Write of(Rule rule, Member member, Span at, String table, Optional<StatementDigest> sql, String writer) {
        SourceFile file = member.in().file();
        Finding old = new Problem(rule, at, Optional.empty(), "", Optional.empty()).in(file);
        CallPaths.Place place = new CallPaths.Place(
                member.className(),
                writer,
                file.text(),
                CodeSummaryBuilder.of(CallGraph.of(module))
                        .summarised(sql.map(old::about).orElse(old), file));
        return new CallPaths.Write(table, place, Optional.empty(), List.of(place), List.of());
    }

    Stream<StatementDigest> digests(SqlUse use) {
        return Expansion.of(use.text()).stream()
                .map(text -> module.sql().parse(text.atUse()).digest());
    }

    /** Returns a member with all that it reaches, apart from the claims. */
    Stream<Member> withCallees(Member start) {
        Predicate<Member> isFollowed = each -> !each.isCompiled() && !new EpochResults(module).isClaimMethod(each);
        Set<Member> reached =
                Worklist.closure(Stream.of(start).filter(isFollowed).toList(), next -> {
                    TypedBody body = CallGraph.of(module).body(next);
                    return body.syntax().calls().stream()
                            .flatMap(call -> body.targets(call).stream())
                            .filter(isFollowed);
                });
        return reached.stream();
    }

    /**
     * Adds the jobs that the earlier entries must name, so that they accept no further job.
     *
     * @param jobs gives the paths from the jobs that run the finding's code, for a table
     */
    public static Finding withJobs(Finding finding, Function<String, List<CallPaths.Entry>> jobs) {
        if (!(finding.identity().earlier().orElse(null) instanceof EarlierReports.Moved earlier)) {
            return finding;
        }
        Set<String> names = earlier.reports().stream()
                .map(CallPaths.Write::table)
                .distinct()
                .flatMap(table -> jobs.apply(table).stream())
                .flatMap(path -> path.jobs().stream())
                .map(CallPaths.Job::name)
                .collect(Collectors.toSet());
        return finding.replacing(Optional.of(earlier.runBy(names)));
    }

    /** Whether the same fault was reported at other places. */
    public static boolean hasMoved(Finding finding) {
        return finding.identity()
                .earlier()
                .filter(EarlierReports.Moved.class::isInstance)
                .isPresent();
    }
}
