package dev.fencing.java.flow.state;

import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.allowance.AllowanceMessages;
import dev.fencing.sqlrules.allowance.AllowanceTerms;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An {@code @UnfencedWriteAllowed} annotation.
 *
 * @param problem why it is invalid, and the fix
 */
public record AllowanceAnnotation(Span at, AllowanceTerms terms, Optional<String> problem) {

    /** Returns the allowances among the annotations of a class, method or field. */
    public static List<AllowanceAnnotation> in(
            List<Annotation> annotations,
            ProgramIndex.Known in,
            ProgramIndex module,
            Declarations declared,
            LocalDate today) {
        List<AllowanceAnnotation> found = new ArrayList<>();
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
                found.add(new AllowanceAnnotation(each.span(), terms, problem));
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
