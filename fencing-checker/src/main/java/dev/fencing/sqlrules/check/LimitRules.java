package dev.fencing.sqlrules.check;

import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite.Effect;
import dev.fencing.sql.Limit;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.context.DeclaredTable;
import dev.fencing.sqlrules.context.DeclaredTables;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.context.TableResolver;
import dev.fencing.sqlrules.context.WriteMentions;
import dev.fencing.sqlrules.context.WrittenTable;
import dev.fencing.sqlrules.message.Diagnostic;
import dev.fencing.sqlrules.parse.ParsedScript;
import dev.fencing.sqlrules.result.PendingResult;
import java.nio.CharBuffer;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reports SQL that was not analysed because it exceeds a {@link Limit}. The finding is {@code UnparsableSql} if one
 * statement contains both a write verb and a protected table's name, and otherwise {@code UnreadInput} if the SQL may
 * write. The SQL is only scanned for words, including words in string literals.
 */
final class LimitRules {

    private static final String ADVICE = "Split or simplify the statement.";

    private final DeclaredTables declaredTables;
    private final TableResolver resolver;
    private final SqlOrigin origin;

    /**
     * Caches which tables and write verbs each piece of unanalysed SQL mentions. Many statements can refer to the same
     * piece, as when {@code EXECUTE v_sql} runs one long string several times.
     */
    private final IdentityHashMap<List<Tokens>, WriteMentions> scans = new IdentityHashMap<>();

    LimitRules(DeclaredTables declaredTables, TableResolver resolver, SqlOrigin origin) {
        this.declaredTables = declaredTables;
        this.resolver = resolver;
        this.origin = origin;
    }

    /**
     * Returns the results for SQL that was not analysed: an error for each protected table that it appears to write, or
     * else at most one warning.
     *
     * @param isProtected which declared tables are protected at this point
     * @param isSql whether the text is known to be executed; if not, only errors are reported
     */
    List<PendingResult> check(
            ParsedScript.Step step,
            Write.Unread unread,
            Schema schema,
            Predicate<DeclaredTable> isProtected,
            boolean isSql) {
        List<WriteMentions> found = unread.parts().stream()
                .map(part -> scans.computeIfAbsent(part, key -> scan(key, schema)))
                .toList();
        List<PendingResult> errors = declaredTables.all().stream()
                .filter(isProtected)
                .filter(table -> found.stream().anyMatch(scan -> scan.tables().contains(table)))
                .map(DeclaredTable::name)
                .distinct()
                .map(table -> result(step, unread, unread.limit(), List.of(table)))
                .toList();
        boolean mayWrite = unread.executed() || found.stream().anyMatch(WriteMentions::mayWrite);
        return errors.isEmpty()
                        && mayWrite
                        && isSql
                        && declaredTables.all().stream().anyMatch(isProtected)
                ? List.of(result(step, unread, unread.limit(), List.of()))
                : errors;
    }

    /** Reports a write through a chain of views or synonyms that is too long to follow. */
    Optional<PendingResult> checkTarget(
            ParsedScript.Step step, Write write, Schema schema, Predicate<DeclaredTable> isProtected) {
        boolean exceeds = Target.tableOf(write).filter(schema::exceedsLimit).isPresent();
        return exceeds && declaredTables.all().stream().anyMatch(isProtected)
                ? Optional.of(result(step, write, Limit.ALIAS_DEPTH, List.of()))
                : Optional.empty();
    }

    private WriteMentions scan(List<Tokens> parts, Schema schema) {
        return WriteMentions.in(
                parts.stream()
                        .map(part -> CharBuffer.wrap(part.text().text(), part.start(), part.end()))
                        .toList(),
                name -> resolver.written(name, schema).stream()
                        .map(WrittenTable::declared)
                        .toList());
    }

    private PendingResult result(ParsedScript.Step step, Write write, Limit limit, List<TableName> tables) {
        String message = "This SQL may write "
                + (tables.isEmpty()
                        ? "a protected table"
                        : origin.wording(tables.get(0)).table(tables.get(0)))
                + " and was not analysed: it exceeds the limit of " + limit.description() + ".";
        Diagnostic diagnostic = Diagnostic.of(tables.isEmpty() ? Rule.UnreadInput : Rule.UnparsableSql, message, ADVICE)
                .keyed(limit);
        Tokens at = write.at();
        return new PendingResult(
                step,
                ParsedScript.start(at),
                ParsedScript.end(at.part(0, Math.min(1, at.size()))),
                step.statement().extentOf(write),
                tables,
                tables.isEmpty() ? Optional.empty() : Optional.of("statement"),
                Optional.of(diagnostic),
                Effect.OTHER);
    }
}
