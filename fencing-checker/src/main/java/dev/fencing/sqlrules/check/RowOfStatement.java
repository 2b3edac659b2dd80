package dev.fencing.sqlrules.check;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.proof.claim.ClaimOutput;
import dev.fencing.sql.proof.fence.InsertProof;
import dev.fencing.sql.proof.fence.JobRowCheck;
import dev.fencing.sql.syntax.clauses.BooleanExpression;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TableSource;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rows that a statement selects by equalities, as {@code WHERE shop = ? AND sku = ?} does. The Java analysis
 * compares those of a write and of a later query, to accept a job that skips a deleted row.
 *
 * @param values the parameter or literal that each column must equal
 */
public record RowOfStatement(TableName table, Map<String, Term> values) {

    private static final Pattern CONFLICT = Pattern.compile("\\bon\\s++conflict\\s*+\\(([\\w\\s,]++)\\)");

    /**
     * A query that finds every row with these values, because it has no other condition.
     *
     * @param output whether it returns those rows, or one row with a count or a flag
     * @param column its first column, unless it returns whole rows or a constant
     */
    public record Lookup(RowOfStatement rows, ClaimOutput output, Optional<String> column) {}

    /** For an update or delete, which may have further conditions. */
    public static Optional<RowOfStatement> of(Write write) {
        if (!(write instanceof Write.UpdateOrDelete change)
                || !change.others().isEmpty()
                || write.at().has(TokenKind.HOLE)) {
            return Optional.empty();
        }
        List<Tokens> tests = conjuncts(change.condition().parts());
        Optional<String> alias = change.target().alias();
        return Target.tableOf(write)
                .map(table -> new RowOfStatement(table, JobRowCheck.required(alias.orElse(table.name()), tests)));
    }

    /** For an insert of one row. An upsert selects its row only by the columns that its {@code ON CONFLICT} names. */
    public static Optional<RowOfStatement> ofInsert(Write.Insert insert) {
        if (InsertProof.rows(insert.source()).filter(rows -> rows.size() == 1).isEmpty()) {
            return Optional.empty();
        }
        Map<String, Term> values = KeyedRow.inserted(insert);
        if (insert.onExisting() instanceof Write.OnExisting.Upsert) {
            Matcher key = CONFLICT.matcher(insert.at().asWritten().toLowerCase(Locale.ROOT));
            values.keySet().retainAll(key.find() ? List.of(key.group(1).split("[\\s,]+", -1)) : List.of());
        }
        return Target.tableOf(insert).map(table -> new RowOfStatement(table, values));
    }

    /** Returns the name and the position of a parameter. */
    public static StatementRole.Bind bind(ParsedSql sql, Term.Parameter parameter) {
        return StatementRole.bind(sql.tokens(), parameter.token());
    }

    public static Optional<Lookup> lookup(ParsedSql sql) {
        Tokens query = sql.tokens();
        Select select = Query.of(query).plainSelect().orElse(null);
        if (select == null || select.items().isEmpty() || query.has(TokenKind.HOLE) || !returnsAnyMatch(select)) {
            return Optional.empty();
        }
        if (!select.from().isEmpty()) {
            return lookup(select);
        }
        if (select.items().size() > 1 || !select.where().isEmpty()) {
            return Optional.empty();
        }
        return Query.inExists(select.items().get(0).value())
                .flatMap(Query::plainSelect)
                .filter(RowOfStatement::returnsAnyMatch)
                .flatMap(RowOfStatement::lookup)
                .map(inner -> new Lookup(inner.rows(), ClaimOutput.ROW_WITH_COUNT, Optional.empty()));
    }

    private static Optional<Lookup> lookup(Select select) {
        TableSource source = select.from().onlySource().orElse(null);
        if (source == null
                || select.items().isEmpty()
                || source.mayReadOldVersions()
                || source.hasHint("READPAST", "TABLESAMPLE", "SAMPLE", "PARTITION")) {
            return Optional.empty();
        }
        String alias = source.exposedName().orElse("");
        List<Tokens> tests = conjuncts(List.of(select.where()));
        Map<String, Term> values = JobRowCheck.required(alias, tests);
        Tokens item = select.items().get(0).value();
        boolean counts = item.is(0, "COUNT") && TokenCursor.of(item).endsWithParentheses(1);
        Tokens value = counts ? item.part(2, item.size() - 1) : item;
        Term term = TermParser.parse(value);
        boolean isPlain =
                value.is(value.size() - 1, "*") || term instanceof Term.Numeral || term instanceof Term.Column;
        if (!isPlain || values.isEmpty() || values.size() != tests.size()) {
            return Optional.empty();
        }
        Optional<String> column =
                term instanceof Term.Column named && !named.name().equals(alias)
                        ? Optional.of(named.name())
                        : Optional.empty();
        ClaimOutput output = counts ? ClaimOutput.ROW_WITH_COUNT : ClaimOutput.FOUND_ROWS;
        return source.table()
                .flatMap(name -> TableName.parse(name.tokens().asWritten()))
                .map(table -> new Lookup(new RowOfStatement(table, values), output, column));
    }

    /** {@code SKIP LOCKED} hides the very row that a newer job is writing. */
    private static boolean returnsAnyMatch(Select select) {
        long locks = select.locks().stream()
                .filter(lock -> lock.complete() && !lock.skipLocked())
                .count();
        long limits = select.clauses().stream()
                .filter(clause -> clause.asWritten().matches("(?i)LIMIT\\s+1"))
                .count();
        return select.modifiers().isEmpty()
                && locks + limits == select.clauses().size();
    }

    /** Query builders put every condition in parentheses. */
    private static List<Tokens> conjuncts(List<Tokens> conditions) {
        List<Tokens> tests = new ArrayList<>();
        List<Tokens> pending = new ArrayList<>(conditions);
        while (!pending.isEmpty()) {
            for (Tokens test : BooleanExpression.conjuncts(pending.remove(pending.size() - 1))) {
                if (test.size() > 2
                        && TokenCursor.of(test).endsWithParentheses(0)
                        && !Query.isEnclosedAt(TokenCursor.of(test), 0)) {
                    pending.add(test.part(1, test.size() - 1));
                } else {
                    tests.add(test);
                }
            }
        }
        return tests;
    }
}
