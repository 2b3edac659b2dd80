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

/**
 * Replaces a table name that is only known at run time, as in {@code "UPDATE " + table}, with the table that
 * {@code @ConfiguredTable} declares.
 */
public final class ConfiguredTables {

    private static final Pattern SOURCE = Pattern.compile("(?i)\\b(?:FROM|JOIN)\\s+([^\\s,();]+)");

    private ConfiguredTables() {}

    /**
     * Replaces each write target whose name is computed at run time, if exactly one of the {@code configured} tables
     * fits the known parts of the name. Other such targets stay unknown and are reported.
     */
    public static ParsedSql resolve(ParsedSql sql, List<TableName> configured, Declarations declarations) {
        if (configured.isEmpty()) {
            return sql;
        }
        return sql.rewrittenAs(substitute(sql.text(), sql.writes(), configured, new DeclaredTables(declarations)));
    }

    /**
     * If {@code value} was read by a query with exactly one table name computed at run time, returns a copy whose query
     * names the configured table instead. Otherwise returns {@code value}.
     */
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
        // Put the name in a dummy DELETE, so that it is resolved by the same code as the target of a write.
        SqlText write = SqlText.builder()
                .appendWithHoles("DELETE FROM " + unknown.get(0), 0)
                .build();
        SqlText resolved = substitute(
                query, ParsedSql.ofString(new SqlSource("", write, dialect)).writes(), configured, tables);
        return value.with(
                new BoundValue.Selected(Lexer.tokens(resolved, dialect), selected.column(), token -> Optional.empty()));
    }

    /**
     * Takes the computed table names that {@code writes} target, and replaces them in {@code text} with configured
     * tables.
     */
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
