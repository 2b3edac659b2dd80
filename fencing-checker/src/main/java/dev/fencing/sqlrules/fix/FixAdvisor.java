package dev.fencing.sqlrules.fix;

import dev.fencing.finding.Edit;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.Notation;
import dev.fencing.finding.Rule;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.proof.fence.Verdict;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sql.writes.Condition;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.WriteScope;
import dev.fencing.sqlrules.context.EpochCounters;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.context.WrittenTable;
import dev.fencing.sqlrules.message.Advice;
import dev.fencing.sqlrules.message.ClaimWrites;
import dev.fencing.sqlrules.message.Diagnostic;
import dev.fencing.sqlrules.message.Messages;
import dev.fencing.sqlrules.message.MisplacedOr;
import dev.fencing.sqlrules.parse.ParsedScript.Step;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Chooses the fix to suggest for a write that violates a rule. It is a corrected statement if one passes the checks.
 * Otherwise it is instructions that suit where the SQL comes from, such as Java code or a migration.
 */
public record FixAdvisor(Step step, Write.ToTable write, SqlOrigin origin, Wording wording) {

    /**
     * Adds the fix for a write to a table with an epoch column.
     *
     * @param isFenced tests whether a corrected write is fenced
     */
    public Diagnostic forFencedTable(
            Diagnostic diagnostic,
            FencedTable table,
            WrittenTable target,
            Verdict verdict,
            Predicate<Write.ToTable> isFenced) {
        FencedTable renamed = target.rename(table);
        // The fenced form of an upsert does not help if a view hides the epoch, or if the epoch is a wrong one.
        boolean formHelps = target.epochColumn().isPresent() && !(verdict instanceof Verdict.NotFromClaim);
        Optional<Advice> form = formHelps ? MapperAdditions.toUpsert(write, renamed, wording) : Optional.empty();
        Optional<Diagnostic> ofUpsert = form.map(
                advice -> diagnostic.withAdvice(advice.withEpoch(placeholder()).keyedAs(diagnostic.advice())));
        if (!origin.canReplaceStatement()) {
            return ofUpsert.orElseGet(() -> withAdditions(
                    diagnostic, renamed.epochColumn(), MapperAdditions.to(write, renamed, verdict, origin, wording)));
        }
        return withoutClaim(table.name(), true)
                .map(diagnostic::withAdvice)
                .or(() -> withVerifiedFix(
                        diagnostic, CandidateFixes.of(write, renamed, verdict, origin, dialect()), isFenced))
                .or(() -> withoutOr(diagnostic, renamed.epochColumn(), CandidateFixes.operator(table))
                        .filter(any -> diagnostic.rule() == Rule.MissingEpochPredicate))
                .orElseGet(() -> withEpochParameter(ofUpsert.orElse(diagnostic)));
    }

    /**
     * Adds the fix for a write to a claim table.
     *
     * @param isClaim whether the write claims a job, as opposed to changing a job that is already claimed
     * @param statusTest what a statement of the holder must require besides the epoch
     * @param isSound tests whether a corrected write satisfies the rules for claim tables
     */
    public Diagnostic forClaimTable(
            EpochCounters counters,
            Diagnostic diagnostic,
            ClaimTable table,
            boolean isClaim,
            Optional<String> statusTest,
            Predicate<Write.ToTable> isSound) {
        String also = statusTest.map(test -> " AND " + qualified(test)).orElse("");
        if (ClaimWrites.discardsRows(write)) {
            return withoutClaim(table.name(), true)
                    .map(diagnostic::withFurtherStep)
                    .orElse(diagnostic);
        }
        if (!isClaim && step.hasParameters() && ClaimWrites.isByNonHolder(table, write)) {
            return diagnostic;
        }
        if (!origin.canReplaceStatement()) {
            return withAdditions(
                    diagnostic,
                    table.epochColumn(),
                    MapperAdditions.to(write, table, isClaim, origin, wording, counters, also));
        }
        Supplier<Optional<Diagnostic>> corrected = () -> withVerifiedFix(
                diagnostic,
                CandidateFixes.of(write, step.statement().tokens(), table, isClaim, origin, dialect(), counters, also),
                isSound);
        // A claim produces the epoch and needs no epoch parameter, so it can be corrected even in a script without
        // parameters.
        return isClaim
                ? corrected.get().orElse(diagnostic)
                : withoutClaim(table.name(), true)
                        .map(diagnostic::withAdvice)
                        .or(corrected)
                        .or(() -> withoutOr(diagnostic, table.epochColumn(), "="))
                        .orElseGet(() -> withEpochParameter(diagnostic));
    }

    /** Shows a correct update or delete with a further test of its status. JPQL may need an enum's constant there. */
    public Diagnostic withCondition(Diagnostic diagnostic, String statusTest) {
        // A subquery with a limit would go on choosing a row that the outer test rejects, and block the queue.
        boolean hasQuery = !Select.allIn(step.statement().tokens()).isEmpty();
        if (!origin.canReplaceStatement() || origin.qualifiesColumns() || hasQuery) {
            return diagnostic;
        }
        EpochClauses clauses = new EpochClauses(StatementLayout.of(write.at()), "", "=", Optional.empty());
        List<List<Edit>> candidates = Condition.partsOf(write).stream()
                .filter(part -> clauses.layout().precedes("WHERE", part))
                .map(where -> clauses.and(where, qualified(statusTest)))
                .toList();
        return withVerifiedFix(diagnostic, candidates, corrected -> true).orElse(diagnostic);
    }

    private String qualified(String test) {
        boolean isJoined =
                write instanceof Write.Update update && !update.others().isEmpty();
        return isJoined || write.target().alias().isPresent() ? ofTarget(test) : test;
    }

    /** Qualifies the column with which an expression begins. */
    public String ofTarget(String expression) {
        return CandidateFixes.nameOf(write.target()) + "." + expression;
    }

    /** Returns a new parameter for the epoch. JDBC's {@code ?} cannot stand beside named parameters. */
    public String placeholder() {
        StatementLayout layout = StatementLayout.of(write.at());
        boolean hasNames =
                write.at().parameters().anyMatch(token -> layout.written(token).startsWith(":"));
        return hasNames && origin.placeholder().equals("?") ? Advice.DEFAULT_EPOCH : origin.placeholder();
    }

    /**
     * Adapts the instructions for a write that no corrected statement can fix, such as TRUNCATE. A script or migration
     * is told to stop the workers, and a stored routine to take the epoch as a parameter.
     */
    public Diagnostic adapt(Diagnostic diagnostic, TableName table) {
        return withoutClaim(table, false).map(diagnostic::withAdvice).orElseGet(() -> withEpochParameter(diagnostic));
    }

    /** Returns the advice for a script or migration that cannot receive an epoch, and so needs an allowance. */
    private Optional<Advice> withoutClaim(TableName table, boolean hasEpochs) {
        // MySQL has no DO block, so a conditional step is a PREPARE of one of two strings.
        boolean isPrepared = step.prepares().isPresent();
        boolean hasParameters = isPrepared ? write.at().has(TokenKind.PARAMETER) : step.hasParameters();
        if ((write.writeScope().kind() != WriteScope.Kind.SCRIPT && !isPrepared)
                || origin.canBindEpoch(hasParameters)) {
            return Optional.empty();
        }
        boolean copiesRows = write instanceof Write.Insert insert && insert.source() instanceof Write.Source.Query;
        return Optional.of(Messages.withoutClaim(origin, table, hasEpochs && copiesRows));
    }

    /** Writes the epoch in the instructions as a parameter of the enclosing routine, or as a MyBatis parameter. */
    private Diagnostic withEpochParameter(Diagnostic diagnostic) {
        if (write.writeScope().kind() == WriteScope.Kind.ROUTINE) {
            return diagnostic.withAdvice(
                    Messages.inRoutine(diagnostic.advice(), dialect().parameter("epoch")));
        }
        return origin.notation() == Notation.MAPPER
                ? diagnostic.withAdvice(diagnostic.advice().withEpoch(origin.placeholder()))
                : diagnostic;
    }

    private Optional<Diagnostic> withoutOr(Diagnostic diagnostic, String epochColumn, String operator) {
        return Optional.of(new MisplacedOr(epochColumn))
                .filter(or -> or.isIn(write))
                .map(or -> withEpochParameter(
                        diagnostic.withAdvice(or.fix(operator, wording).withEpoch(placeholder()))));
    }

    private Optional<Diagnostic> withVerifiedFix(
            Diagnostic diagnostic, List<List<Edit>> candidates, Predicate<Write.ToTable> isCorrect) {
        return VerifiedFix.of(write, step.statement().tokens(), candidates, dialect(), wording, isCorrect)
                .map(fix -> diagnostic.withStatement(fix.statement(), fix.edits()));
    }

    private Diagnostic withAdditions(Diagnostic diagnostic, String epochColumn, Optional<Advice> additions) {

        boolean hasOr = diagnostic.rule() == Rule.MissingEpochPredicate
                && (new MisplacedOr(epochColumn).isIn(write) || MisplacedOr.isOutermostIn(write));
        return diagnostic.withAdvice(additions
                .map(advice -> hasOr ? advice.as(FixKind.ADD_BESIDE_OR) : advice)
                .orElseGet(() -> diagnostic.advice().withEpoch(origin.placeholder())));
    }

    private Dialect dialect() {
        return step.script().dialect();
    }
}
