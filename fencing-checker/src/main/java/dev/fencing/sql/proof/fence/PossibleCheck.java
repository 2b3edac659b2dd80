package dev.fencing.sql.proof.fence;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.syntax.clauses.BooleanExpression;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.clauses.WithClause;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.writes.Condition;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A statement that is no known claim check, but that the user may assume to be one.
 *
 * <pre>{@code
 * MERGE INTO jobs j USING (VALUES (?, ?)) AS mine (id, epoch) ON j.id = mine.id AND j.epoch = mine.epoch …
 * WITH done AS (UPDATE jobs … WHERE id = ? AND epoch = ? RETURNING id) INSERT INTO invoice SELECT id FROM done
 * }</pre>
 *
 * <p>It must change or lock a job's row, and require an epoch that comes from elsewhere, unless a part of its condition
 * is computed. Each of its other writes must read the result of that.
 *
 * @param known the check, if only the statement around it is not understood
 */
public record PossibleCheck(ClaimTable table, Optional<JobRowCheck.Checked> known) {

    public static Optional<PossibleCheck> of(Tokens statement, List<Write> writes, Declarations declarations) {
        if (statement.isEmpty() || statement.part(0, statement.size() - 1).hasAny(";")) {
            return Optional.empty();
        }
        for (Write write : writes) {
            ClaimTable table =
                    Target.tableOf(write).flatMap(declarations::claim).orElse(null);
            if (table != null
                    && write instanceof Write.ToTable own
                    && !(write instanceof Write.Insert)
                    && decidesOthers(write.at(), statement, writes)) {
                return of(
                        table,
                        own.target().alias().orElse(table.name().name()),
                        write instanceof Write.Merge merge ? List.of(merge.on()) : Condition.partsOf(write),
                        JobRowCheck.of(write, declarations));
            }
        }
        return Select.allIn(statement).stream()
                .filter(each -> decidesOthers(each.tokens(), statement, writes))
                .flatMap(each -> JobRowQuery.of(each.tokens(), declarations).stream())
                .filter(each -> each.flaw(false).isEmpty())
                .flatMap(each -> of(
                        each.table(),
                        each.alias(),
                        List.of(each.select().where()),
                        JobRowCheck.of(each.select().tokens(), declarations, false))
                        .stream())
                .findFirst();
    }

    /** Returns a statement without its common table expressions. */
    public static Tokens mainPart(Tokens statement) {
        return statement.part(
                WithClause.at(TokenCursor.of(statement), 0, statement.size())
                        .map(WithClause::end)
                        .orElse(0),
                statement.size());
    }

    private static Optional<PossibleCheck> of(
            ClaimTable table, String alias, List<Tokens> where, JobRowCheck.Result result) {
        if (result instanceof JobRowCheck.Checked checked) {
            return Optional.of(new PossibleCheck(table, Optional.of(checked)));
        }
        Predicate<String> isRequired = column -> where.stream()
                .flatMap(each -> BooleanExpression.conjuncts(each).stream())
                .anyMatch(each -> requires(each, table, alias, column));
        boolean isPossible = where.stream()
                        .anyMatch(each ->
                                each.has(TokenKind.HOLE) && (names(each, table.epochColumn()) || hasUnknownTest(each)))
                || (isRequired.test(table.epochColumn())
                        && (table.hasTicket() || table.keyColumns().stream().allMatch(isRequired)));
        return isPossible ? Optional.of(new PossibleCheck(table, Optional.empty())) : Optional.empty();
    }

    /** A computed value after "id =" cannot hide a comparison of the epoch. */
    private static boolean hasUnknownTest(Tokens condition) {
        return IntStream.range(0, condition.size())
                .anyMatch(at -> condition.get(at).kind() == TokenKind.HOLE
                        && (at == 0 || !condition.isAny(at - 1, "=", "(", ",")));
    }

    /**
     * Whether a test equates a column, alone or in a row of columns, with something that is neither a constant nor the
     * job's own.
     */
    private static boolean requires(Tokens test, ClaimTable table, String alias, String column) {
        int at = TokenCursor.of(test).find(0, test.size(), "=", "IN");
        if (at >= test.size() || test.hasAny("OR", "NOT")) {
            return false;
        }
        Predicate<Term> isOwn = term -> term instanceof Term.Column own
                && own.name().equals(column)
                && own.qualifiers().stream().allMatch(alias::equals);
        BiPredicate<Tokens, Tokens> equates = (own, other) -> {
            Term left = TermParser.parse(own);
            Term right = TermParser.parse(other);
            boolean isFromElsewhere = other.has(TokenKind.PARAMETER)
                    || right instanceof Term.Query
                    || (right instanceof Term.Column named
                            && !named.qualifiers().isEmpty());
            return (left instanceof Term.Row row ? row.terms() : List.of(left))
                            .stream().anyMatch(isOwn)
                    && isFromElsewhere
                    && !names(other, alias)
                    && !names(other, table.name().name())
                    && (right instanceof Term.Column || other.hasAny("SELECT") || !names(other, column));
        };
        Tokens left = test.part(0, at);
        Tokens right = test.part(at + 1, test.size());
        return equates.test(left, right) || equates.test(right, left);
    }

    /**
     * Whether a part is the statement itself, its only input, or a common table expression that the rest and every
     * other write read.
     */
    private static boolean decidesOthers(Tokens part, Tokens statement, List<Write> writes) {
        List<Tokens> others = writes.stream()
                .map(Write::at)
                .filter(each -> each.start() != part.start())
                .toList();
        Optional<WithClause> with = WithClause.at(TokenCursor.of(statement), 0, statement.size());
        Tokens main = mainPart(statement);
        if (main.start() == part.start() || statement.start() == part.start() || isOnlyInput(part, statement)) {
            return others.isEmpty();
        }
        return with.stream()
                .flatMap(each -> each.tables().stream())
                .anyMatch(each -> each.query().start() == part.start()
                        && names(main, each.name())
                        && others.stream().allMatch(other -> names(other, each.name())));
    }

    /** Whether a query is {@code SELECT EXISTS (part)} or {@code SELECT … FROM (part)}. */
    private static boolean isOnlyInput(Tokens part, Tokens query) {
        int before = query.is(1, "EXISTS") ? 1 : TokenCursor.of(query).find(0, query.size(), "FROM");
        return query.is(0, "SELECT")
                && before + 2 < query.size()
                && query.part(before + 2, query.size()).start() == part.start();
    }

    private static boolean names(Tokens code, String name) {
        return code.list().stream().filter(Token::isName).map(code::nameOf).anyMatch(name::equals);
    }
}
