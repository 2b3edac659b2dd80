package dev.fencing.sqlrules.context;

import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.ObjectName;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.lex.Lexer;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.parse.ParsedSql;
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

    private ConfiguredTables() {}

    /**
     * Replaces each write target whose name is computed at run time, if exactly one of the {@code configured} tables
     * fits the known parts of the name. Other such targets stay unknown and are reported.
     */
    public static ParsedSql resolve(ParsedSql sql, List<TableName> configured, Declarations declarations) {
        if (configured.isEmpty()) {
            return sql;
        }
        DeclaredTables tables = new DeclaredTables(declarations);
        SqlText resolved = sql.text();
        for (Write write : sql.writes()) {
            if (write instanceof Write.ToTable toTable
                    && toTable.target().name() instanceof Target.Name.Partial partial) {
                resolved = substitute(resolved, toTable.target().written(), partial, configured, tables);
            }
        }
        return sql.rewrittenAs(resolved);
    }

    /**
     * Resolves the table of the query that read {@code value}, as in {@code "SELECT id FROM " + table + " FOR UPDATE"}.
     * If the query has exactly one table name computed at run time, returns a copy whose query names the configured
     * table instead. Otherwise returns {@code value}.
     */
    public static BoundValue resolve(
            BoundValue value, List<TableName> configured, DeclaredTables tables, Dialect dialect) {
        if (configured.isEmpty() || value.selected().isEmpty()) {
            return value;
        }
        BoundValue.Selected selected = value.selected().get();
        List<ObjectName> computed = Select.allIn(selected.query()).stream()
                .flatMap(select -> select.from().sources().stream())
                .flatMap(source -> source.name().stream())
                .filter(name -> name.tokens().asWritten().indexOf(SqlText.HOLE) >= 0)
                .toList();
        if (computed.size() != 1 || computed.get(0).pattern().isEmpty()) {
            return value;
        }
        ObjectName.Pattern known = computed.get(0).pattern().orElseThrow();
        Target.Name.Partial partial = new Target.Name.Partial(known.prefix(), known.middle(), known.suffix());
        SqlText resolved = substitute(selected.query().text(), computed.get(0).tokens(), partial, configured, tables);
        return value.with(
                new BoundValue.Selected(Lexer.tokens(resolved, dialect), selected.column(), token -> Optional.empty()));
    }

    /**
     * Replaces the computed table name {@code written} throughout {@code text}, if exactly one configured table fits
     * its known parts. Otherwise returns {@code text}.
     */
    private static SqlText substitute(
            SqlText text,
            Tokens written,
            Target.Name.Partial partial,
            List<TableName> configured,
            DeclaredTables tables) {
        List<TableName> candidates = tables.possible(partial).stream()
                .map(DeclaredTable::name)
                .filter(name -> configured.stream().anyMatch(name::matches))
                .distinct()
                .toList();
        return candidates.size() == 1 ? replace(text, written.asWritten(), candidates.get(0)) : text;
    }

    /**
     * Replaces a computed name where it is a table ({@code FROM name}) or qualifies a column ({@code name.sku}), but
     * not where it is a schema ({@code FROM name.jobs}) or a value. It searches the text, because the parser leaves
     * column references inside expressions unparsed.
     */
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
                match -> places.contains(match.start()) ? Optional.of(table.toString()) : Optional.empty());
    }
}
