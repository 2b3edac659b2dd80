package dev.fencing.java.jobs.summaries;

import dev.fencing.java.flow.results.RejectionFact;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.EmptyRows;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.SqlAnnotations;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.sql.proof.claim.ClaimOutput;

/**
 * What a call gives if its statement finds no row. Rejected writes, lost claims and failed claim checks all take their
 * answer from here, and only translate it to their own kind of value.
 */
public enum NoRow {
    ZERO,
    /** A count of 0, perhaps in an array or a future. */
    WRAPPED_ZERO,
    FALSE,
    NULL,
    /** An empty list or optional. */
    EMPTY,
    EMPTY_CURSOR,
    /** Whatever a callback, or a method that is not described, makes of an empty result. */
    CONVERTED,
    EXCEPTION,
    /** A value that it may also give with a row, and that therefore proves nothing. */
    ANYTHING;

    /** For a library's method that is given the SQL. */
    public static NoRow ofLibrary(
            BodyTypes types, Expression.Call call, Operation.Outcome outcome, ClaimOutput output) {
        if (outcome == Operation.Outcome.COUNT && (output == ClaimOutput.COUNT || output == ClaimOutput.CHANGED_ROWS)) {
            if (isFlag(types.type(call).name())) {
                return FALSE;
            }
            // The update() of JdbcClient's batch returns an array.
            boolean isBatch = types.syntax()
                    .chain(call)
                    .anyMatch(step -> Trees.methodOf(step).equals("batch"));
            return output == ClaimOutput.COUNT && StatementApis.returnsOneCount(call.name()) && !isBatch
                    ? ZERO
                    : WRAPPED_ZERO;
        } else if (outcome != Operation.Outcome.ROWS
                || output == ClaimOutput.ANY_ROWS
                || output == ClaimOutput.ANY_COUNT) {
            return ANYTHING;
        } else if (output == ClaimOutput.ROW_WITH_COUNT) {
            boolean takesValue = call.name().equals("queryForObject")
                    || types.syntax()
                            .calledOn(call)
                            .filter(next -> next.name().equals("single"))
                            .isPresent();
            return call.arguments().stream()
                    .filter(each -> takesValue && each instanceof Expression.ClassLiteral)
                    .map(each -> isFlag(((Expression.ClassLiteral) each).type()) ? FALSE : ZERO)
                    .findFirst()
                    .orElse(ANYTHING);
        }
        return switch (EmptyRows.rowsOf(call.name(), mapsEachRow(types, call))) {
            case ALL -> EMPTY;
            case CURSOR -> EMPTY_CURSOR;
            case ONE -> EXCEPTION;
            case ONE_OR_NULL -> NULL;
            case UNKNOWN -> CONVERTED;
        };
    }

    /** For a method of a mapper or repository. */
    public static NoRow ofDeclared(ProgramIndex module, Callee method, ClaimOutput output) {
        String type = method.result();
        if (output == ClaimOutput.ANY_COUNT || output == ClaimOutput.ANY_ROWS) {
            return ANYTHING;
        } else if (output == ClaimOutput.COUNT) {
            return ofCount(type);
        } else if (Callee.COUNTS.contains(type) && !returnsColumn(module, method)) {
            // A statement that returns rows has the update count -1.
            return ANYTHING;
        } else if (output == ClaimOutput.ROW_WITH_COUNT || (Callee.COUNTS.contains(type) && type.matches("[a-z]+"))) {
            // Without a row, a library throws, or gives a primitive its default value.
            return ofCount(type);
        } else if (EmptyRows.holdsRows(type)) {
            return EMPTY;
        }
        return Containers.isValue(type) || CallGraph.of(module).isApplication(type) ? NULL : CONVERTED;
    }

    /** For a method that returns an update count as this type. */
    static NoRow ofCount(String type) {
        if (!Callee.COUNTS.contains(type)) {
            return ANYTHING;
        }
        return isFlag(type) ? FALSE : type.endsWith("[]") ? WRAPPED_ZERO : ZERO;
    }

    RejectionFact asFact() {
        return switch (this) {
            case ZERO, WRAPPED_ZERO -> RejectionFact.ZERO_ROWS;
            case FALSE -> RejectionFact.FALSE;
            case NULL -> RejectionFact.NULL;
            case EMPTY, EMPTY_CURSOR, CONVERTED -> RejectionFact.NO_ROWS;
            case EXCEPTION, ANYTHING -> RejectionFact.OPAQUE;
        };
    }

    private static boolean returnsColumn(ProgramIndex module, Callee method) {
        return SqlAnnotations.returnsRows(
                module.methods().signature(method).stream()
                        .flatMap(each -> each.method().annotations().stream()
                                .map(annotation -> module.qualified(annotation.type(), each.in())))
                        .toList(),
                false);
    }

    /** Any other callback is given the whole result, and can return something for no row. */
    private static boolean mapsEachRow(BodyTypes types, Expression.Call call) {
        return call.arguments().isEmpty()
                || call.arguments().stream()
                        .anyMatch(each ->
                                StatementApis.isRowMapper(types.type(each).name())
                                        || each instanceof Expression.ClassLiteral)
                || (call.arguments().stream()
                                        .filter(Trees::isFunction)
                                        .reduce((setter, last) -> last)
                                        .orElse(null)
                                instanceof Expression.Lambda mapper
                        && mapper.parameters().size() == 2);
    }

    private static boolean isFlag(String type) {
        return Names.unboxed(type).equals("boolean") || type.equals("Boolean");
    }
}
