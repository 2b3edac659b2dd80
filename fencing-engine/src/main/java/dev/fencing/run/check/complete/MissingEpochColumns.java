package dev.fencing.run.check.complete;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Migration;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.schema.Table;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.check.SqlRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the declared tables that do not have their epoch column yet. No write to such a table is fenced. */
public final class MissingEpochColumns {

    private MissingEpochColumns() {}

    /**
     * Returns their names.
     *
     * @param migrated the schema after all migrations
     * @param scripts consulted for tables that no migration creates, as with Spring Boot's {@code schema.sql}
     */
    public static Set<String> in(
            CheckResult result, Declarations declarations, Schema migrated, List<SqlSource> scripts) {
        Set<String> missing = new HashSet<>();
        result.findings().stream()
                .filter(finding -> finding.rule() == Rule.EpochColumnMissing)
                .forEach(finding -> finding.table().ifPresent(missing::add));
        Map<TableName, String> columns = new HashMap<>();
        declarations.fenced().stream()
                .filter(FencedTable::hasEpochColumn)
                .forEach(table -> columns.put(table.name(), table.epochColumn()));
        declarations.claims().forEach(table -> columns.put(table.name(), table.epochColumn()));
        // Scripts can be large, so they are parsed again only if a count depends on them.
        Set<String> counted = result.sites().stream()
                .filter(site -> site.status() == WriteSite.Status.FENCED)
                .map(WriteSite::table)
                .collect(Collectors.toSet());
        SqlRules checker = new SqlRules(declarations);
        IdentityHashMap<SqlSource, Schema> schemas = new IdentityHashMap<>();
        columns.forEach((name, column) -> {
            List<Table> definitions = new ArrayList<>(migrated.tables(name));
            if (counted.contains(name.toString()) && definitions.stream().noneMatch(Table::created)) {
                Pattern ddl = Pattern.compile("(?i)table\\s[^(;]{0,200}?" + Pattern.quote(name.name()));
                scripts.stream()
                        .filter(script -> ddl.matcher(script.text().text()).find())
                        .map(script -> schemas.computeIfAbsent(
                                script, key -> checker.schemaAfter(List.of(new Migration(key.path(), List.of(key))))))
                        .forEach(schema -> definitions.addAll(schema.tables(name)));
            }
            if (definitions.stream().anyMatch(table -> table.created() && table.columnsKnown())
                    && definitions.stream()
                            .allMatch(table -> table.column(column).isEmpty())) {
                missing.add(name.toString());
            }
        });
        return missing;
    }
}
