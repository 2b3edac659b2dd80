package dev.fencing.code.state;

import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Span;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableName;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An {@code @UnfencedWriteAllowed} annotation.
 *
 * @param problem why it is invalid, and the fix
 */
public record Allowance(Span at, String path, List<TableName> tables, String reason, Optional<String> problem) {

    /** Returns the allowances among the annotations of a class, method or field. */
    public static List<Allowance> in(
            List<Annotation> annotations,
            ProgramIndex.Known in,
            ProgramIndex module,
            Declarations declared,
            LocalDate today) {
        List<Allowance> found = new ArrayList<>();
        for (Annotation each : annotations) {
            if (module.names(in.file()).isOurs(each, "UnfencedWriteAllowed")) {
                List<TableName> tables = module.strings(each, "tables", in).stream()
                        .map(Names::table)
                        .toList();
                String reason = module.string(each, "reason", in);
                Optional<String> problem = problem(tables, reason, module.string(each, "until", in), declared, today);
                found.add(new Allowance(each.span(), in.file().path(), tables, reason, problem));
            }
        }
        return found;
    }

    private static Optional<String> problem(
            List<TableName> tables, String reason, String until, Declarations declared, LocalDate today) {
        if (reason.isBlank()) {
            return Optional.of("The allowance has no reason. State why the write is safe.");
        }
        for (TableName table : tables) {
            if (declared.fenced(table).isEmpty() && declared.claim(table).isEmpty()) {
                return Optional.of("The allowance names " + table
                        + ", which is not a fenced or claim table. Correct the name or declare the table.");
            }
        }
        if (tables.isEmpty()) {
            return Optional.of("The allowance names no table. List the tables that may be written.");
        }
        if (until.isEmpty()) {
            return Optional.empty();
        }
        try {
            return LocalDate.parse(until).isBefore(today)
                    ? Optional.of("The allowance expired on " + until
                            + ". Fence the write, or review the allowance and extend it.")
                    : Optional.empty();
        } catch (DateTimeParseException e) {
            return Optional.of("The expiry date '" + until + "' is not a date. Use the format 2027-03-31.");
        }
    }

    public boolean covers(TableName table) {
        return tables.stream().anyMatch(each -> each.matches(table));
    }
}
