package dev.fencing.proof.fence;

import dev.fencing.proof.BooleanExpression;
import dev.fencing.proof.BooleanExpressionParser;
import dev.fencing.proof.EpochBoundsInference;
import dev.fencing.proof.EpochNames;
import dev.fencing.proof.Groups;
import dev.fencing.proof.OperandParser;
import dev.fencing.proof.ProofRules;
import dev.fencing.proof.Scope;
import dev.fencing.proof.Select;
import dev.fencing.proof.Term;
import dev.fencing.proof.fence.Verdict.TokenUse;
import dev.fencing.sql.Tokens;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableName;
import dev.fencing.write.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Proves that a statement writes only while its claim is current: it depends on a query that finds the job's row by key
 * and epoch, and locks it against a takeover until the transaction ends.
 */
public final class ClaimCheck {

    /** The outcome of the proof. */
    public sealed interface Result {}

    /** The claim is checked, provided that the claim's epoch is bound to {@code uses}. */
    public record Checked(List<TokenUse> uses) implements Result {}

    /** The statement reads a claim table, but not soundly. {@code why} completes "its claim check …". */
    public record Flawed(String why) implements Result {}

    /** The statement does not depend on a claim table. */
    public record Absent() implements Result {}

    private static final Pattern LOCK = Pattern.compile(
            "((limit 1|fetch first (1 )?rows? only) )?"
                    + "(for (share|update|no key update)( of \\S+)?|lock in share mode)( nowait| skip locked| wait \\d+)?( limit 1)?");

    /** SQL Server's table hints that hold a lock until the transaction ends. */
    private static final Set<String> LOCK_HINTS =
            Set.of("updlock", "xlock", "holdlock", "repeatableread", "serializable");

    private final Write.ToTable write;
    private final ProofRules rules;
    private final Declarations declarations;

    private ClaimCheck(Write.ToTable write, ProofRules rules, Declarations declarations) {
        this.write = write;
        this.rules = rules;
        this.declarations = declarations;
    }

    public static Result of(Write.ToTable write, ProofRules rules, Declarations declarations) {
        return new ClaimCheck(write, rules, declarations).prove();
    }

    private Result prove() {
        if (write instanceof Write.Update update) {
            return any(update.condition().parts().stream().map(this::condition));
        }
        if (write instanceof Write.Delete delete) {
            return any(delete.condition().parts().stream().map(this::condition));
        }
        // An upsert's own condition guards only its update, so only the source of the rows counts.
        if (write instanceof Write.Insert insert && insert.source() instanceof Write.Source.Query query) {
            return source(query.query());
        }
        if (write instanceof Write.Insert insert && insert.source() instanceof Write.Source.Values values) {
            return selectWithoutFrom(values.rows().size());
        }
        if (write instanceof Write.Merge merge && !words(merge.at()).contains("matched by source")) {
            return merge.source().query().map(this::source).orElseGet(Absent::new);
        }
        return new Absent();
    }

    /** The parser reduces a SELECT without FROM to its values, so its condition is read from the statement. */
    private Result selectWithoutFrom(int rows) {
        Tokens statement = write.at();
        Groups groups = Groups.of(statement);
        int start = 0;
        while (start < statement.size() && !statement.is(start, "SELECT")) {
            if (statement.is(start, "VALUES") || statement.is(start, "VALUE") || statement.is(start, "SET")) {
                return new Absent();
            }
            if (statement.is(start, "(") && statement.is(start + 1, "SELECT") && !statement.is(start - 1, "AS")) {
                break;
            }
            start = groups.after(start);
        }
        Tokens query = statement.part(start, groups.find(start, statement.size(), "ON", "RETURNING"));
        return Select.branches(query)
                        .filter(branches -> branches.size() == rows)
                        .isPresent()
                ? source(query)
                : new Absent();
    }

    private Result source(Tokens query) {
        return Select.branches(query)
                .map(branches -> all(branches.stream().map(this::source)))
                .orElseGet(Absent::new);
    }

    private Result source(Select select) {
        Result result = any(Stream.of(condition(select.where()), lockedJob(select)));
        return result instanceof Checked && Aggregates.mayReturnRowWithoutInput(select)
                ? new Flawed(
                        "is in a query that may aggregate, and an aggregate returns a row even when the check fails")
                : result;
    }

    private Result condition(Tokens condition) {
        return condition(BooleanExpressionParser.read(condition, rules.pipesMayBeOr()));
    }

    private Result condition(BooleanExpression logic) {
        if (logic instanceof BooleanExpression.And and) {
            return any(and.parts().stream().map(this::condition));
        }
        if (logic instanceof BooleanExpression.Or or) {
            return all(or.parts().stream().map(this::condition));
        }
        return logic instanceof BooleanExpression.Opaque opaque ? exists(opaque.tokens()) : new Absent();
    }

    private Result exists(Tokens tokens) {
        if (!tokens.is(0, "EXISTS")
                || !tokens.is(1, "(")
                || tokens.is(2, "WITH")
                || Groups.of(tokens).closeOf(1) != tokens.size() - 1) {
            return new Absent();
        }
        return Select.branches(tokens.part(1, tokens.size()))
                .filter(branches -> branches.size() == 1 && !Aggregates.mayReturnRowWithoutInput(branches.get(0)))
                .map(branches -> lockedJob(branches.get(0)))
                .orElseGet(Absent::new);
    }

    private Result lockedJob(Select select) {
        Optional<From> from = From.parse(select.from());
        Optional<ClaimTable> claims = from.flatMap(only -> declarations.claim(only.table()));
        if (claims.isEmpty()) {
            return new Absent();
        }
        ClaimTable table = claims.get();
        EpochNames tokens = Scope.of(write, table.epochColumn(), Optional.empty(), List.of(), rules)
                .tokens();
        Scope scope = new Scope(
                from.get().alias(),
                Optional.empty(),
                table.epochColumn(),
                Optional.empty(),
                List.of(),
                Map.of(),
                tokens);
        Optional<List<TokenUse>> uses = new EpochBoundsInference(scope)
                .where(select.where()).equal().values().stream().findFirst();
        if (uses.isEmpty()) {
            return new Flawed("does not require " + table.epochColumn() + " to equal the claim's epoch");
        }
        BooleanExpression where = BooleanExpressionParser.read(select.where(), rules.pipesMayBeOr());
        if (!table.keyColumns().stream().allMatch(column -> requiresOneValue(where, scope, column))) {
            String hint = table.declaredKey().isEmpty() ? "; the option claimTables can declare another" : "";
            return new Flawed("does not select the job by its key (" + String.join(", ", table.keyColumns()) + hint
                    + "), so another job with the same epoch passes it");
        }
        String tail = words(select.tail());
        if (LOCK.matcher(tail).matches() || from.get().locked() || rules.writesTakeTurns()) {
            return new Checked(uses.get());
        }
        return new Flawed(
                tail.contains("for key share")
                        ? "uses FOR KEY SHARE, which does not block a takeover"
                        : "does not lock the job's row, so the job can be taken over before the commit");
    }

    /** Whether the condition holds for only one value of the column. */
    private static boolean requiresOneValue(BooleanExpression logic, Scope scope, String column) {
        if (logic instanceof BooleanExpression.And and) {
            return and.parts().stream().anyMatch(part -> requiresOneValue(part, scope, column));
        }
        if (!(logic instanceof BooleanExpression.Comparison comparison)
                || comparison.operator() != BooleanExpression.Operator.EQUAL) {
            return false;
        }
        if (Stream.of("ANY", "SOME", "ALL")
                .anyMatch(quantifier -> comparison.right().is(0, quantifier))) {
            return false;
        }
        List<Term.Column> columns = Stream.of(comparison.left(), comparison.right())
                .map(new OperandParser(scope)::read)
                .filter(value -> value.token().isEmpty() && value.term() instanceof Term.Column)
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
        List<TokenUse> uses = new ArrayList<>();
        for (Result result : results.toList()) {
            if (!(result instanceof Checked checked)) {
                return result;
            }
            uses.addAll(checked.uses());
        }
        return new Checked(uses);
    }

    private static String words(Tokens tokens) {
        return tokens.list().stream().map(tokens::nameOf).collect(Collectors.joining(" "));
    }

    /** A FROM clause with a single table. */
    private record From(TableName table, String alias, boolean locked) {

        static Optional<From> parse(Tokens from) {
            int name = 0;
            while (from.is(name + 1, ".")) {
                name += 2;
            }
            Groups groups = Groups.of(from);
            int end = groups.find(0, from.size(), "WITH");
            boolean single = end == name + 1 || end == name + 2 || (end == name + 3 && from.is(name + 1, "AS"));
            boolean complete = end == from.size() || (from.is(end + 1, "(") && groups.after(end + 1) == from.size());
            if (!single
                    || !complete
                    || !from.get(name).isName()
                    || !from.get(end - 1).isName()) {
                return Optional.empty();
            }
            Optional<String> schema = name > 0 && from.get(name - 2).isName()
                    ? Optional.of(from.get(name - 2).value())
                    : Optional.empty();
            boolean locked = from.part(end, from.size()).list().stream()
                    .map(from::nameOf)
                    .anyMatch(LOCK_HINTS::contains);
            return Optional.of(
                    new From(new TableName(schema, from.get(name).value()), from.nameOf(from.get(end - 1)), locked));
        }
    }
}
