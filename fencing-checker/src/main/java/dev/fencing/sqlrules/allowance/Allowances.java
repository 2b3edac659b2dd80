package dev.fencing.sqlrules.allowance;

import dev.fencing.finding.Finding;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.message.AllowanceSyntax;
import dev.fencing.sqlrules.message.Diagnostic;
import dev.fencing.sqlrules.parse.ParsedScript;
import dev.fencing.sqlrules.parse.SortedLists;
import dev.fencing.sqlrules.result.AllowanceEffects;
import dev.fencing.sqlrules.result.PendingResult;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * Applies the allowance comments of a script, and reports those that are invalid or unused.
 *
 * <p>An allowance covers only the next statement, and only its writes to the named tables. In a routine, that is the
 * next statement of the body. An invalid allowance is reported instead of the violations that it would have covered.
 */
public final class Allowances {

    private final ParsedScript script;
    private final Declarations declarations;
    private final LocalDate today;
    private final SqlOrigin origin;
    private final Map<PendingResult, String> allowed = new HashMap<>();
    private final Set<PendingResult> replaced = new HashSet<>();
    private final List<Finding> findings = new ArrayList<>();

    private Allowances(ParsedScript script, Declarations declarations, LocalDate today, SqlOrigin origin) {
        this.script = script;
        this.declarations = declarations;
        this.today = today;
        this.origin = origin;
    }

    /** Applies the comments of a script to its results, which must be in source order. */
    public static AllowanceEffects apply(
            ParsedScript script,
            List<PendingResult> results,
            Declarations declarations,
            LocalDate today,
            SqlOrigin origin) {
        List<AllowanceComment> comments = AllowanceComment.in(script.text());
        return comments.isEmpty()
                ? AllowanceEffects.NONE
                : new Allowances(script, declarations, today, origin).applyAll(comments, results);
    }

    private AllowanceEffects applyAll(List<AllowanceComment> comments, List<PendingResult> results) {
        AllowanceScopes scopes = new AllowanceScopes(script);
        List<PendingResult> byStatement = results.stream()
                .sorted(Comparator.comparingInt(PendingResult::statement))
                .toList();
        Set<Integer> seen = new HashSet<>();
        for (AllowanceComment comment : comments) {
            // In a mapper file or changelog, a fencing:allow-file comment is copied before each statement. One script
            // may therefore contain several copies of the comment. Apply only the first.
            boolean first = seen.add(script.text().sourceOffset(comment.start()));
            scopes.of(comment).filter(scope -> first).ifPresent(scope -> {
                List<PendingResult> candidates = scope.statement()
                        .map(index -> range(byStatement, PendingResult::statement, index, index + 1))
                        .orElse(results);
                Set<PendingResult> inScope =
                        new LinkedHashSet<>(range(candidates, PendingResult::start, scope.from(), scope.to()));
                inScope.addAll(preparedFrom(scope, results));
                applyOne(comment, scope, List.copyOf(inScope));
            });
        }
        return new AllowanceEffects(allowed, replaced, findings);
    }

    /** The write in {@code SET @step = 'UPDATE …'} is reported there, but belongs to the statement that runs it. */
    private List<PendingResult> preparedFrom(AllowanceScopes.Scope scope, List<PendingResult> results) {
        Integer statement = scope.statement().orElse(null);
        if (statement == null || !scope.equals(AllowanceScopes.Scope.of(statement))) {
            return List.of();
        }
        Tokens text = script.statements().get(statement).tokens();
        return range(results, PendingResult::start, ParsedScript.start(text), ParsedScript.end(text)).stream()
                .filter(each ->
                        script.statements().get(each.statement()).tokens().isAny(0, "PREPARE", "EXECUTE"))
                .toList();
    }

    private void applyOne(AllowanceComment comment, AllowanceScopes.Scope scope, List<PendingResult> inScope) {
        AllowanceTerms terms = comment.terms();
        Optional<String> problem = comment.problem(declarations, today).or(scope::problem);
        // If the allowance is malformed or names no declared table, it is unclear which table was meant. It is then
        // reported instead of all violations in its scope.
        boolean anyTable = comment.isMalformed() || !terms.namesDeclaredTable(declarations);
        List<PendingResult> covered = inScope.stream()
                .filter(result -> result.isViolation() && !allowed.containsKey(result))
                .filter(result -> anyTable || terms.covers(result.tables()))
                .toList();
        boolean leftOverAtEnd = scope.problem().isPresent() && scope.atEnd() && !comment.isMalformed();
        if (covered.isEmpty() && (problem.isEmpty() || leftOverAtEnd)) {
            if (inScope.stream().noneMatch(result -> terms.covers(result.tables()) && mayBeBackFill(result))) {
                report(comment, AllowanceMessages.unusedComment());
            }
        } else if (problem.isPresent()) {
            replaced.addAll(covered);
            report(
                    comment,
                    AllowanceMessages.invalidComment(
                            problem.get(), "Write it " + AllowanceSyntax.withPosition(origin.commentStyle())));
        } else {
            covered.forEach(result -> allowed.put(result, terms.reason()));
        }
    }

    /** An applied migration may have an allowance on a back-fill of a claim table, and it must not change. */
    private boolean mayBeBackFill(PendingResult result) {
        return origin instanceof SqlOrigin.Migration
                && result.kind().equals(Optional.of("UPDATE"))
                && result.table().flatMap(declarations::claim).isPresent();
    }

    private void report(AllowanceComment comment, Diagnostic diagnostic) {
        int start = script.text().sourceOffset(comment.start());
        int end = Math.max(start, script.text().sourceOffset(Math.max(comment.end() - 1, comment.start())) + 1);
        findings.add(diagnostic.at(
                script.path(), start, end, comment.terms().tables().stream().findFirst()));
    }

    /**
     * Returns the results whose key is at least {@code from} and less than {@code to}. The list must be sorted by that
     * key.
     */
    private static List<PendingResult> range(
            List<PendingResult> sorted, ToIntFunction<PendingResult> key, int from, int to) {
        return sorted.subList(SortedLists.lowerBound(sorted, key, from), SortedLists.lowerBound(sorted, key, to));
    }
}
