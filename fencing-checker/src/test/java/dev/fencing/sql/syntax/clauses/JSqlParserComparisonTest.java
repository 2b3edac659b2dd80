package dev.fencing.sql.syntax.clauses;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.dialect.DialectNames;
import dev.fencing.sql.syntax.script.ScriptStatement;
import dev.fencing.sql.syntax.script.ScriptStatements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import net.sf.jsqlparser.parser.CCJSqlParser;
import net.sf.jsqlparser.parser.CCJSqlParserConstants;
import net.sf.jsqlparser.parser.CCJSqlParserUtil;
import net.sf.jsqlparser.parser.ParseException;
import net.sf.jsqlparser.parser.TokenMgrException;
import net.sf.jsqlparser.schema.Table;
import net.sf.jsqlparser.statement.select.FromItem;
import net.sf.jsqlparser.statement.select.ParenthesedFromItem;
import net.sf.jsqlparser.statement.select.PlainSelect;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the tables and aliases that this parser and JSqlParser find in each SELECT that JSqlParser accepts. */
@Tag("slow")
final class JSqlParserComparisonTest {

    private static final Path CASES = Path.of("../test-fixtures/integration/src/test/resources/cases/sql");

    private final Random random = new Random(1);

    @Test
    void agreesOnTheQueriesOfTheLabelledCases() throws IOException {
        int compared = 0;
        try (Stream<Path> files = Files.walk(CASES)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                SqlText text = SqlText.of(Files.readString(file));
                for (ScriptStatement statement : ScriptStatements.split(text, DialectNames.detect(text))) {
                    for (Select select : Select.allIn(statement.tokens())) {
                        // SQL Server needs no semicolons, so END, GO or COMMIT may directly follow a table name.
                        // Skip such a query, because JSqlParser takes that keyword for an alias.
                        Tokens from = select.from().tokens();
                        boolean runsOn = TokenCursor.of(from).isAny(from.size() - 1, "END", "GO", "COMMIT");
                        // Also skip placeholders such as $table$, which JSqlParser takes for plain table names.
                        boolean dynamic = select.from().sources().stream()
                                .anyMatch(source -> source.name()
                                        .flatMap(ObjectName::pattern)
                                        .isPresent());
                        compared += !from.isEmpty() && !runsOn && !dynamic && compare(select) ? 1 : 0;
                    }
                }
            }
        }
        assertThat(compared).isGreaterThan(200);
    }

    @Test
    void agreesOnGeneratedQueries() {
        int compared = 0;
        for (int i = 0; i < 300; i++) {
            String sql = pick("", "WITH c AS (" + query(0) + ") ") + query(1) + pick("", " UNION ALL " + query(0));
            for (Select select : Select.allIn(Sql.tokens(sql))) {
                compared += compare(select) ? 1 : 0;
            }
        }
        assertThat(compared).isGreaterThan(600);
    }

    /** Asserts that both parsers find the same tables and aliases. Returns false if JSqlParser rejects the query. */
    private static boolean compare(Select ours) {
        String sql = ours.tokens().asWritten();
        PlainSelect theirs;
        try {
            CCJSqlParser parser = CCJSqlParserUtil.newParser(sql).withAllowComplexParsing(false);
            if (!(parser.Statement() instanceof PlainSelect plain)
                    || parser.getNextToken().kind != CCJSqlParserConstants.EOF) {
                return false;
            }
            theirs = plain;
        } catch (ParseException | TokenMgrException rejected) {
            return false;
        }
        List<String> expected = new ArrayList<>();
        describe(theirs.getFromItem(), theirs.getJoins(), expected);
        assertThat(ours.from().sources().stream()
                        .filter(source -> source.kind() != TableSource.Kind.OPAQUE)
                        .map(source -> describe(source.table().map(ObjectName::name), source.alias())))
                .as(sql)
                .containsExactlyElementsOf(expected);
        return true;
    }

    private static void describe(
            @Nullable FromItem item, @Nullable List<net.sf.jsqlparser.statement.select.Join> joins, List<String> into) {
        if (item instanceof ParenthesedFromItem nested && (nested.getJoins() != null || nested.getAlias() == null)) {
            describe(nested.getFromItem(), nested.getJoins(), into);
        } else if (item != null) {
            // JSqlParser takes SQL Server's table variable for a table.
            Optional<String> name =
                    item instanceof Table table && !table.getName().startsWith("@")
                            ? Optional.of(table.getName())
                            : Optional.empty();
            into.add(describe(name, Optional.ofNullable(item.getAlias()).map(alias -> alias.getName())));
        }
        if (joins != null) {
            joins.forEach(join -> describe(join.getFromItem(), null, into));
        }
    }

    private static String describe(Optional<String> table, Optional<String> alias) {
        return (table.orElse("-") + " " + alias.orElse("-"))
                .replaceAll("[\"`]", "")
                .toLowerCase(Locale.ROOT);
    }

    private String query(int depth) {
        StringBuilder sql = new StringBuilder("SELECT " + pick("", "DISTINCT ", "TOP 5 "));
        sql.append(pick("*", "a, b AS x", "EXTRACT(DAY FROM d)", "CASE WHEN a = 1 THEN 2 END y"));
        sql.append(" FROM ").append(source(depth));
        for (int joins = random.nextInt(3); joins > 0; joins--) {
            String operator = pick(",", " CROSS JOIN", " NATURAL JOIN", " JOIN", " LEFT OUTER JOIN", " FULL JOIN");
            sql.append(operator).append(' ').append(source(depth));
            if (!operator.matches(",|.*(CROSS|NATURAL).*")) {
                sql.append(pick(" ON a = b", " USING (a, b)", " ON LEFT(a, 1) = t.b AND c IN (1, 2)"));
            }
        }
        return sql
                + pick("", " WHERE a IN (1, 2)")
                + pick("", " GROUP BY a, b", " ORDER BY a, b LIMIT 1", " FOR UPDATE");
    }

    private String source(int depth) {
        String name = "x" + random.nextInt(100);
        return switch (random.nextInt(depth > 0 ? 6 : 4)) {
            case 0 -> "generate_series(1, 2) " + name;
            case 1 -> "(jobs JOIN stock " + name + " ON a = b)";
            case 2, 3 -> pick("jobs", "app.stock", "\"Order\"", "c") + pick("", " " + name, " AS " + name);
            default -> "(" + query(depth - 1) + ") " + name;
        };
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
