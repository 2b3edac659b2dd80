package dev.fencing.rule.check;

import dev.fencing.rule.Rule;
import dev.fencing.rule.allowance.AllowanceComment;
import dev.fencing.rule.context.DeclaredTable;
import dev.fencing.rule.context.DeclaredTables;
import dev.fencing.rule.context.ParsedScript;
import dev.fencing.rule.context.ProtectionTimeline;
import dev.fencing.rule.context.WriteMentions;
import dev.fencing.rule.result.Diagnostic;
import dev.fencing.rule.result.PendingResult;
import dev.fencing.schema.Schema;
import dev.fencing.sql.Limit;
import dev.fencing.sql.Tokens;
import dev.fencing.table.TableName;
import dev.fencing.write.Target;
import dev.fencing.write.Write;
import java.nio.CharBuffer;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reports SQL that exceeds a {@link Limit}: {@code UnparsableSql} if it names a protected table in one statement with a
 * write verb, otherwise {@code UnreadInput} if it may write. It looks only at words, including those in strings.
 */
final class LimitCheck {

    private static final String REMEDY = "Split or simplify the statement, or allow it: " + AllowanceComment.FORM;

    private final DeclaredTables guards;
    private final ProtectionTimeline protection;

    /** Many statements can share the same unread assignments, which are scanned once. */
    private final IdentityHashMap<List<Tokens>, WriteMentions> scans = new IdentityHashMap<>();

    LimitCheck(DeclaredTables guards, ProtectionTimeline protection) {
        this.guards = guards;
        this.protection = protection;
    }

    /**
     * Returns the findings for unread SQL, one for each table.
     *
     * @param counts which declared tables are protected at this point
     * @param isSql whether the text is known to be executed; if not, only errors are reported
     */
    List<PendingResult> check(
            ParsedScript.Step step, Write.Unread unread, Schema now, Predicate<DeclaredTable> counts, boolean isSql) {
        List<WriteMentions> found = unread.parts().stream()
                .map(part -> scans.computeIfAbsent(part, p -> scan(p, now)))
                .toList();
        List<PendingResult> errors = guards.all().stream()
                .filter(counts)
                .filter(guard -> found.stream().anyMatch(scan -> scan.tables().contains(guard)))
                .map(DeclaredTable::name)
                .distinct()
                .map(table -> draft(step, unread, unread.limit(), List.of(table)))
                .toList();
        boolean mayWrite = unread.executed() || found.stream().anyMatch(WriteMentions::mayWrite);
        return errors.isEmpty() && mayWrite && isSql && guards.all().stream().anyMatch(counts)
                ? List.of(draft(step, unread, unread.limit(), List.of()))
                : errors;
    }

    /** Returns the finding for a write whose target could not be followed to its tables. */
    Optional<PendingResult> checkTarget(
            ParsedScript.Step step, Write write, Schema now, Predicate<DeclaredTable> counts) {
        boolean exceeds = write instanceof Write.ToTable toTable
                && toTable.target().name() instanceof Target.Name.Known known
                && now.exceedsLimit(known.table());
        return exceeds && guards.all().stream().anyMatch(counts)
                ? Optional.of(draft(step, write, Limit.ALIAS_DEPTH, List.of()))
                : Optional.empty();
    }

    private WriteMentions scan(List<Tokens> parts, Schema now) {
        return WriteMentions.in(
                parts.stream()
                        .map(part -> CharBuffer.wrap(part.text().chars(), part.start(), part.end()))
                        .toList(),
                name -> protection.written(name, now).stream()
                        .map(ProtectionTimeline.Hit::guard)
                        .toList());
    }

    private static PendingResult draft(ParsedScript.Step step, Write write, Limit limit, List<TableName> tables) {
        String message = "This SQL may write "
                + (tables.isEmpty() ? "a protected table" : tables.get(0).toString())
                + " and was not analysed: it exceeds the limit of " + limit.description() + ".";
        Diagnostic fault = Diagnostic.of(tables.isEmpty() ? Rule.UnreadInput : Rule.UnparsableSql, message, REMEDY);
        Tokens at = write.at();
        return new PendingResult(
                step,
                ParsedScript.start(at),
                ParsedScript.end(at.part(0, Math.min(1, at.size()))),
                step.statement().extentOf(write),
                tables,
                tables.isEmpty() ? Optional.empty() : Optional.of("statement"),
                Optional.of(fault));
    }
}
