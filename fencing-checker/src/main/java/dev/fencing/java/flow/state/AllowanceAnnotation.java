package dev.fencing.code.state;

import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.allowance.AllowanceMessages;
import dev.fencing.rule.allowance.AllowanceTerms;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableName;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An {@code @UnfencedWriteAllowed} annotation.
 *
 * @param problem why it is invalid, and the fix
 */
public record Allowance(Span at, AllowanceTerms terms, Optional<String> problem) {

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
                AllowanceTerms terms = new AllowanceTerms(
                        tables,
                        module.string(each, "reason", in),
                        Optional.of(module.string(each, "until", in)).filter(date -> !date.isEmpty()));
                Optional<String> problem = terms.defect(declared, today).map(AllowanceMessages::forAnnotation);
                found.add(new Allowance(each.span(), terms, problem));
            }
        }
        return found;
    }

    public String reason() {
        return terms.reason();
    }

    public boolean covers(TableName table) {
        return terms.covers(table);
    }
}
