package dev.fencing.sql.proof.fence;

import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.EpochBoundsInference;
import dev.fencing.sql.proof.EpochNames;
import dev.fencing.sql.proof.EpochUse;
import dev.fencing.sql.proof.OperandParser;
import dev.fencing.sql.proof.ProofRules;
import dev.fencing.sql.proof.Reason;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.syntax.clauses.BooleanExpression;
import dev.fencing.sql.syntax.clauses.LockClause;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TableSource;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.clauses.WithClause;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Proves that a statement writes only while its claim is current. The statement must depend on a query that finds the
 * job's row by key and epoch and locks it against a takeover until the transaction ends, as in {@code WHERE EXISTS
 * (SELECT 1 FROM jobs WHERE id = :id AND epoch = :epoch FOR SHARE)}.
 */
public record ClaimCheck(Write.ToTable write, ProofRules rules, Declarations declarations) {

    /** Whether a statement checks its claim against the claim table: correctly, incorrectly or not at all. */
    public sealed interface Result {}

    /**
     * The statement checks its claim correctly, provided that the SQL parameters in {@code uses} are bound to the
     * claim's epoch.
     */
    public record Checked(List<EpochUse> uses) implements Result {}

    /**
     * The statement reads a claim table, but a stale worker could still pass the check. {@code why} is the reason,
     * worded to follow "its claim check" in the finding's message.
     */
    public record Flawed(Reason why) implements Result {}

    /** The statement has no claim check: no query of a claim table decides whether it writes. */
    public record Absent() implements Result {}

    /** SQL Server's table hints that hold a lock until the transaction ends. */
    static final String[] LOCK_HINTS = {"UPDLOCK", "XLOCK", "HOLDLOCK", "REPEATABLEREAD", "SERIALIZABLE"};

    /** Whether a table's hints keep its rows locked. */
    public static boolean hasLockHint(TableSource source) {
        return source.hasHint(LOCK_HINTS);
    }

    public static Result of(Write.ToTable write, ProofRules rules, Declarations declarations) {
        return new ClaimCheck(write, rules, declarations).prove();
    }

    /** The same for a write within a statement, whose common table expressions can hide the claim table. */
    public static Result of(Tokens statement, Write.ToTable write, ProofRules rules, Declarations declarations) {
        Result result = of(write, rules, declarations);
        return result instanceof Checked && hidesClaimTable(TokenCursor.of(statement), declarations)
                ? new Flawed(Reason.Kind.TABLE_SHADOWED.saying(
                        "may read a common table expression that has the claim table's name"))
                : result;
    }

    private static boolean hidesClaimTable(TokenCursor code, Declarations declarations) {
        return IntStream.range(0, code.size())
                .boxed()
                .flatMap(at -> WithClause.at(code, at, code.size()).stream())
                .flatMap(clause -> clause.tables().stream())
                .anyMatch(
                        table -> declarations.claim(TableName.of(table.name())).isPresent());
    }

    private Result prove() {
        if (write instanceof Write.UpdateOrDelete change) {
            return any(change.condition().parts().stream().map(this::condition));
        }
        // For an INSERT, look for the claim check only in the query that supplies the rows. A condition in ON CONFLICT
        // DO UPDATE … WHERE does not count, because it does not stop new rows from being inserted.
        if (write instanceof Write.Insert insert && insert.source() instanceof Write.Source.Query query) {
            return source(query.query());
        }
        if (write instanceof Write.Insert insert && insert.source() instanceof Write.Source.Values values) {
            return values.query().map(this::source).orElseGet(Absent::new);
        }
        if (write instanceof Write.Merge merge && !words(merge.at()).contains("matched by source")) {
            return merge.source().query().map(this::source).orElseGet(Absent::new);
        }
        return new Absent();
    }

    private Result source(Tokens query) {
        return Query.of(query)
                .knownBranches()
                .map(branches -> all(branches.stream().map(this::source)))
                .orElseGet(Absent::new);
    }

    private Result source(Select select) {
        Result result = any(Stream.of(condition(select.where()), lockedJob(select)));
        return result instanceof Checked && Aggregates.mayReturnRowWithoutInput(select)
                ? new Flawed(Reason.Kind.AGGREGATES.saying(
                        "is in a query that may aggregate, and an aggregate returns a row even when the check fails"))
                : result;
    }

    private Result condition(Tokens condition) {
        return condition(BooleanExpression.of(condition, true));
    }

    private Result condition(BooleanExpression expression) {
        if (expression instanceof BooleanExpression.And and) {
            return any(and.parts().stream().map(this::condition));
        }
        if (expression instanceof BooleanExpression.Or or) {
            return all(or.parts().stream().map(this::condition));
        }
        return expression instanceof BooleanExpression.Opaque opaque ? exists(opaque.tokens()) : new Absent();
    }

    private Result exists(Tokens tokens) {
        // A common table expression could have the name of the claim table, and so hide it.
        return Query.inExists(tokens)
                .filter(query -> query.with().isEmpty())
                .flatMap(Query::onlyBranch)
                .filter(select -> !Aggregates.mayReturnRowWithoutInput(select))
                .map(this::lockedJob)
                .orElseGet(Absent::new);
    }

    private Result lockedJob(Select select) {
        Optional<TableSource> from = onlyTable(select);
        Optional<ClaimTable> claims = from.flatMap(TableSource::table)
                .flatMap(name -> declarations.claim(new TableName(name.schema(), name.name())));
        if (claims.isEmpty()) {
            return new Absent();
        }
        ClaimTable table = claims.get();
        EpochNames epochNames = Scope.of(write, table.epochColumn(), Optional.empty(), List.of(), rules)
                .epochNames();
        Scope scope = Scope.ofQuery(from.get().exposedName().orElseThrow(), table.epochColumn(), Map.of(), epochNames);
        Optional<List<EpochUse>> uses = new EpochBoundsInference(scope)
                .where(select.where()).equal().values().stream().findFirst();
        if (uses.isEmpty()) {
            return new Flawed(Reason.Kind.NOT_COMPARED.saying(
                    "does not require " + rules.wording().column(table.epochColumn()) + " to equal the claim's epoch",
                    table.epochColumn()));
        }
        BooleanExpression where = BooleanExpression.of(select.where(), true);
        if (!table.keyColumns().stream()
                .allMatch(column ->
                        requiresOneValue(where, scope, column) || equalsFixedColumn(select.where(), scope, column))) {
            String hint = table.declaredKey().isEmpty() ? "; the option claimTables can declare another" : "";
            return new Flawed(Reason.Kind.NO_KEY.saying(
                    "does not select the job by its key (" + String.join(", ", table.keyColumns()) + hint
                            + "), so another job with the same epoch passes it",
                    table.declaredKey().toString()));
        }
        if (hasRowLock(select) || from.get().hasHint(LOCK_HINTS) || rules.writesTakeTurns()) {
            return new Checked(uses.get());
        }
        return new Flawed(
                select.locks().stream().anyMatch(lock -> lock.mode() == LockClause.Mode.KEY_SHARE)
                        ? Reason.Kind.WEAK_LOCK.saying("uses FOR KEY SHARE, which does not block a takeover")
                        : Reason.Kind.NO_LOCK.saying(
                                "does not lock the job's row, so the job can be taken over before the commit"));
    }

    /**
     * Whether a key column of the job must equal a column of the written row, which in turn must equal a parameter. The
     * claim check then selects one job, as in {@code WHERE r.job_id = :id AND EXISTS (SELECT 1 FROM jobs j WHERE j.id =
     * r.job_id …)}.
     */
    private boolean equalsFixedColumn(Tokens condition, Scope job, String column) {
        Scope written = Scope.of(write, job.epoch(), Optional.empty(), List.of(), rules);
        List<Tokens> own =
                write instanceof Write.UpdateOrDelete change && change.others().isEmpty()
                        ? change.condition().parts()
                        : List.of();
        Set<String> fixed = own.stream()
                .flatMap(ClaimCheck::equalities)
                .flatMap(sides -> sides.get(0) instanceof Term.Column left
                                && written.isTarget(left.qualifiers())
                                && sides.get(1) instanceof Term.Parameter
                        ? Stream.of(left.name())
                        : Stream.empty())
                .collect(Collectors.toSet());
        return equalities(condition)
                .anyMatch(sides -> sides.get(0) instanceof Term.Column key
                        && job.isTarget(key.qualifiers())
                        && key.name().equals(column)
                        && sides.get(1) instanceof Term.Column outer
                        && !job.isTarget(outer.qualifiers())
                        && written.isTarget(outer.qualifiers())
                        && fixed.contains(outer.name()));
    }

    /** Returns the operands of each {@code a = b} test that the condition requires, both as (a, b) and as (b, a). */
    static Stream<List<Term>> equalities(Tokens condition) {
        return BooleanExpression.conjuncts(condition).stream().flatMap(part -> {
            if (BooleanExpression.of(part, true) instanceof BooleanExpression.Comparison each
                    && each.operator() == BooleanExpression.Operator.EQUAL) {
                Term left = TermParser.parse(each.left());
                Term right = TermParser.parse(each.right());
                return Stream.of(List.of(left, right), List.of(right, left));
            }
            return Stream.empty();
        });
    }

    /** Whether the condition requires the column to equal a single value, as {@code id = :id} does. */
    private static boolean requiresOneValue(BooleanExpression expression, Scope scope, String column) {
        if (expression instanceof BooleanExpression.And and) {
            return and.parts().stream().anyMatch(part -> requiresOneValue(part, scope, column));
        }
        if (!(expression instanceof BooleanExpression.Comparison comparison)
                || comparison.operator() != BooleanExpression.Operator.EQUAL) {
            return false;
        }
        if (comparison.right().isAny(0, "ANY", "SOME", "ALL")) {
            return false;
        }
        List<Term.Column> columns = Stream.of(comparison.left(), comparison.right())
                .map(new OperandParser(scope)::parse)
                .filter(value -> value.epoch().isEmpty() && value.term() instanceof Term.Column)
                .map(value -> (Term.Column) value.term())
                .toList();
        return columns.size() == 1
                && scope.isTarget(columns.get(0).qualifiers())
                && columns.get(0).name().equals(column);
    }

    private static Result any(Stream<Result> results) {
        return results.reduce(
                new Absent(), (best, next) -> best instanceof Checked || next instanceof Absent ? best : next);
    }

    private static Result all(Stream<Result> results) {
        List<EpochUse> uses = new ArrayList<>();
        for (Result result : results.toList()) {
            if (!(result instanceof Checked checked)) {
                return result;
            }
            uses.addAll(checked.uses());
        }
        return new Checked(uses);
    }

    private static String words(Tokens tokens) {
        return tokens.names().collect(Collectors.joining(" "));
    }

    /**
     * Returns the query's table if it reads exactly one. Returns empty if a column list renames the table's columns, or
     * if a clause such as {@code FOR SYSTEM_TIME} may read old versions of its rows.
     */
    private static Optional<TableSource> onlyTable(Select select) {
        return select.from()
                .onlySource()
                .filter(source -> source.table().isPresent() && source.columns().isEmpty())
                .filter(source -> !source.mayReadOldVersions());
    }

    /**
     * Whether the query ends with a row lock that blocks a takeover, such as {@code FOR UPDATE} or {@code FOR SHARE}.
     * The only other clause allowed after WHERE is a one-row limit, such as {@code LIMIT 1}.
     */
    private static boolean hasRowLock(Select select) {
        List<LockClause> locks = select.locks();
        long limits = select.limits().stream()
                .filter(limit -> limit.count().map(Token::value).orElse("1").equals("1"))
                .count();
        return locks.size() == 1
                && select.clauses().size() == 1 + limits
                && locks.get(0).complete()
                && locks.get(0).of().size() <= 1
                && locks.get(0).mode() != LockClause.Mode.KEY_SHARE;
    }
}
