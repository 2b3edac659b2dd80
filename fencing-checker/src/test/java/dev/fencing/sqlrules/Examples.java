package dev.fencing.sqlrules;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.JavaPlace;
import dev.fencing.finding.Migration;
import dev.fencing.finding.Notation;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.dialect.DialectNames;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableOptions;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks example SQL, and formats each finding as {@code line rule table}. */
final class Examples {

    static final LocalDate TODAY = LocalDate.of(2026, 6, 1);

    private final Declarations declarations;
    private final String dialect;

    private Examples(Declarations declarations, String dialect) {
        this.declarations = declarations;
        this.dialect = dialect;
    }

    /** {@code inventory} and {@code report_line} are fenced tables, and {@code jobs} is the claim table. */
    static Examples in(String dialect) {
        return in(
                dialect, "inventory:writer_epoch:STRICT,report_line:writer_epoch:REENTRANT", "jobs:lease_epoch:status");
    }

    static Examples in(String dialect, String tables, String claimTables) {
        return new Examples(TableOptions.parse(tables, claimTables), dialect);
    }

    SqlRules checker() {
        return new SqlRules(declarations, TODAY);
    }

    List<String> script(String sql) {
        return show(checker().script(source("script.sql", sql), SqlOrigin.Script.SQL), List.of(sql));
    }

    CheckResult scriptResult(String sql) {
        return checker().script(source("script.sql", sql), SqlOrigin.Script.SQL);
    }

    /** Checks these migrations in order. Each finding is prefixed with its migration, such as {@code V1}. */
    List<String> history(String... migrations) {
        return show(checker().history(migrations(migrations), Optional.empty()), List.of(migrations));
    }

    List<Migration> migrations(String... texts) {
        List<Migration> migrations = new ArrayList<>();
        for (int i = 0; i < texts.length; i++) {
            String name = "V" + (i + 1);
            migrations.add(new Migration(name, List.of(source(name, texts[i]))));
        }
        return migrations;
    }

    List<String> java(JavaPlace place, String sql) {
        return show(
                checker().java("Stock.java", ParsedSql.ofString(source("Stock.java", sql)), place, Notation.SQL),
                List.of(sql));
    }

    List<String> mapper(Optional<JavaPlace> method, String sql) {
        return show(
                checker().mapper("Mapper.xml", ParsedSql.ofString(source("Mapper.xml", sql)), method, Notation.MAPPER),
                List.of(sql));
    }

    SqlSource source(String path, String sql) {
        SqlText.Builder text = SqlText.builder();
        int from = 0;
        for (int hole = sql.indexOf('§'); hole >= 0; hole = sql.indexOf('§', from)) {
            text.append(sql.substring(from, hole), from).hole(hole);
            from = hole + 1;
        }
        return new SqlSource(path, text.append(sql.substring(from), from).build(), DialectNames.named(dialect));
    }

    private static List<String> show(CheckResult result, List<String> texts) {
        List<String> shown = new ArrayList<>();
        for (Finding finding : result.findings()) {
            String where = finding.path().startsWith("V") ? finding.path() + " " : "";
            String text = texts.get(
                    where.isEmpty() ? 0 : Integer.parseInt(finding.path().substring(1)) - 1);
            long line = text.substring(0, finding.start())
                            .chars()
                            .filter(c -> c == '\n')
                            .count()
                    + 1;
            shown.add(where + line + " " + finding.rule()
                    + finding.table().map(t -> " " + t).orElse(""));
        }
        return shown;
    }
}
