package dev.fencing.rule.context;

import dev.fencing.rule.parse.ParsedSql;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.lex.Lexer;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableName;
import dev.fencing.write.Target;
import dev.fencing.write.Write;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Substitutes the table that {@code @ConfiguredTable} declares for a name that is only known at run time. */
public final class ConfiguredTables {

    private static final Pattern SOURCE = Pattern.compile("(?i)\\b(?:FROM|JOIN)\\s+([^\\s,();]+)");

    private ConfiguredTables() {}

    /**
     * Substitutes each unknown target that matches exactly one configured table. Other targets stay unknown and are
     * reported.
     */
    public static ParsedSql resolve(ParsedSql sql, List<TableName> configured, Declarations declarations) {
        if (configured.isEmpty()) {
            return sql;
        }
        return sql.rewrittenAs(substitute(sql.text(), sql.writes(), configured, new DeclaredTables(declarations)));
    }

    /** Resolves the table of the query that returned a value, if only one of its tables is unknown. */
    public static BoundValue resolve(
            BoundValue value, List<TableName> configured, DeclaredTables tables, Dialect dialect) {
        if (configured.isEmpty() || value.selected().isEmpty()) {
            return value;
        }
        BoundValue.Selected selected = value.selected().get();
        SqlText query = selected.query().text();
        List<String> unknown = SOURCE.matcher(query.text())
                .results()
                .map(match -> match.group(1))
                .filter(name -> name.indexOf(SqlText.HOLE) >= 0)
                .toList();
        if (unknown.size() != 1) {
            return value;
        }
        // The name resolves exactly as it would as the target of a write.
        SqlText write = SqlText.builder()
                .appendWithHoles("DELETE FROM " + unknown.get(0), 0)
                .build();
        SqlText resolved = substitute(
                query, ParsedSql.ofString(new SqlSource("", write, dialect)).writes(), configured, tables);
        return value.with(
                new BoundValue.Selected(Lexer.tokens(resolved, dialect), selected.column(), token -> Optional.empty()));
    }

    /** Replaces in {@code text} the unknown targets of {@code writes}. */
    private static SqlText substitute(
            SqlText text, List<Write> writes, List<TableName> configured, DeclaredTables tables) {
        SqlText resolved = text;
        for (Write write : writes) {
            if (write instanceof Write.ToTable toTable
                    && toTable.target().name() instanceof Target.Name.Partial partial) {
                List<TableName> candidates = tables.possible(partial).stream()
                        .map(DeclaredTable::name)
                        .filter(name -> configured.stream().anyMatch(name::matches))
                        .distinct()
                        .toList();
                if (candidates.size() == 1) {
                    resolved = replace(resolved, toTable.target().written().asWritten(), candidates.get(0));
                }
            }
        }
        return resolved;
    }

    /** Replaces the name where it is a table or qualifies a column, but not where it is a schema or a value. */
    private static SqlText replace(SqlText text, String written, TableName table) {
        String part = "[\\w" + SqlText.HOLE + "]";
        Pattern name = Pattern.compile("(?i)(\\b(?:UPDATE|INTO|FROM|JOIN|MERGE|ONLY|TABLE|TRUNCATE)\\s+)?(?<!" + part
                + ")(" + Pattern.quote(written) + ")(?!" + part + ")(\\.)?");
        Set<Integer> places = name.matcher(text.text())
                .results()
                .filter(match -> (match.group(1) == null) != (match.group(3) == null))
                .map(match -> match.start(2))
                .collect(Collectors.toSet());
        return text.replace(
                Pattern.compile(Pattern.quote(written)),
                match -> Optional.of(table.toString()).filter(each -> places.contains(match.start())));
    }
}
