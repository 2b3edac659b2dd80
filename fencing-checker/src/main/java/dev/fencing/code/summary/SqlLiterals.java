package dev.fencing.code.summary;

import dev.fencing.code.tree.Expression;
import dev.fencing.rule.classify.SqlShapes;
import dev.fencing.table.Declarations;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/** Recognises the string literals that may be part of a write: those with a write verb or a declared table. */
public final class SqlLiterals {
    private final Set<String> tables = new HashSet<>();

    public SqlLiterals(Declarations declared) {
        declared.fenced().forEach(table -> tables.add(table.name().name()));
        declared.claims().forEach(table -> tables.add(table.name().name()));
    }

    boolean isSql(Expression expression) {
        return expression instanceof Expression.Text text
                ? looksLikeSql(text.text().text())
                : expression.facts().constant().filter(this::looksLikeSql).isPresent();
    }

    public boolean looksLikeSql(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        for (String table : tables) {
            if (lower.contains(table)) {
                return true;
            }
        }
        return SqlShapes.mayContainWrite(lower);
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
