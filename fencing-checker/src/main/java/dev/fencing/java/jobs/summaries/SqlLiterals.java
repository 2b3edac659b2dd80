package dev.fencing.java.jobs.summaries;

import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.classify.SqlShapes;
import java.util.IdentityHashMap;
import java.util.Locale;

/** Recognises the string literals that may be part of a write: those with a write verb or a declared table. */
public final class SqlLiterals {
    private record Shared(IdentityHashMap<Declarations, SqlLiterals> byTables) {}

    private final Substrings tables;

    public static SqlLiterals of(ProgramIndex module, Declarations declared) {
        return module.shared(Shared.class, "", () -> new Shared(new IdentityHashMap<>()))
                .byTables()
                .computeIfAbsent(declared, SqlLiterals::new);
    }

    private SqlLiterals(Declarations declared) {
        tables = new Substrings(declared.names().stream().map(TableName::name).toList());
    }

    boolean isSql(Expression expression) {
        return expression instanceof Expression.Text text
                ? looksLikeSql(text.text().text())
                : expression.facts().constant().filter(this::looksLikeSql).isPresent();
    }

    public boolean looksLikeSql(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        return tables.occurIn(lower) || SqlShapes.mayContainWrite(lower);
    }

    /**
     * Whether Java source text contains a string literal that looks like SQL. It searches the text after each quote, up
     * to the next quote or line end, which is cheaper than walking the syntax tree.
     */
    boolean occurIn(String source) {
        for (int quote = source.indexOf('"'); quote >= 0; ) {
            int next = source.indexOf('"', quote + 1);
            int end = quote + 1;
            boolean block = source.startsWith("\"\"\"", quote);
            if (block) {
                next = Math.max(source.indexOf("\"\"\"", quote + 3), quote + 3);
                end = next;
            }
            while (end < next && source.charAt(end) != '\n') {
                end++;
            }
            if ((block || end == next)
                    && looksLikeSql(source.substring(quote + 1, end)
                            .replace("\\n", "\n")
                            .replace("\\t", " "))) {
                return true;
            }
            quote = block ? source.indexOf('"', next + 3) : next;
        }
        return false;
    }
}
