package dev.fencing.sqlrules.allowance;

import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/**
 * What an allowance grants, whether it is a SQL comment or an {@code @UnfencedWriteAllowed} annotation.
 *
 * @param tables the tables that may be written without a fence
 * @param reason why that is safe
 * @param until the last day on which it is valid, as the user wrote it
 */
public record AllowanceTerms(List<TableName> tables, String reason, Optional<String> until) {

    public AllowanceTerms {
        tables = List.copyOf(tables);
    }

    /**
     * Why an allowance is invalid.
     *
     * @param value the date or table name that is wrong; empty if something is missing
     */
    public record Defect(Kind kind, String value) {

        /** The kinds of defect, in the order in which {@link AllowanceTerms#defect} tests for them. */
        public enum Kind {
            INVALID_DATE,
            NO_TABLE,
            UNDECLARED_TABLE,
            NO_REASON,
            EXPIRED
        }
    }

    /** Returns the first defect, or nothing if the allowance is valid today. */
    public Optional<Defect> defect(Declarations declarations, LocalDate today) {
        if (hasInvalidDate()) {
            return Optional.of(new Defect(Defect.Kind.INVALID_DATE, until.orElseThrow()));
        }
        if (tables.isEmpty()) {
            return Optional.of(new Defect(Defect.Kind.NO_TABLE, ""));
        }
        for (TableName table : tables) {
            if (!isDeclared(table, declarations)) {
                return Optional.of(new Defect(Defect.Kind.UNDECLARED_TABLE, table.toString()));
            }
        }
        if (!isReason(reason)) {
            return Optional.of(new Defect(Defect.Kind.NO_REASON, ""));
        }
        return until.flatMap(AllowanceTerms::parseDate)
                .filter(day -> day.isBefore(today))
                .map(day -> new Defect(Defect.Kind.EXPIRED, day.toString()));
    }

    /**
     * Whether a text says anything. The placeholders of the printed fixes, {@code <reason>} and an ellipsis, do not.
     */
    public static boolean isReason(String text) {
        return text.replace("<reason>", "").codePoints().anyMatch(Character::isLetterOrDigit);
    }

    public boolean covers(TableName table) {
        return tables.stream().anyMatch(table::matches);
    }

    /**
     * Whether the allowance names one of the tables that a write may reach. An empty list means that the write's target
     * is unknown, and every allowance covers such a write.
     */
    public boolean covers(List<TableName> candidates) {
        return candidates.isEmpty() || candidates.stream().anyMatch(this::covers);
    }

    boolean hasInvalidDate() {
        return until.filter(date -> parseDate(date).isEmpty()).isPresent();
    }

    boolean namesDeclaredTable(Declarations declarations) {
        return tables.stream().anyMatch(table -> isDeclared(table, declarations));
    }

    private static boolean isDeclared(TableName table, Declarations declarations) {
        return declarations.fenced(table).isPresent()
                || declarations.claim(table).isPresent();
    }

    private static Optional<LocalDate> parseDate(String date) {
        try {
            return Optional.of(LocalDate.parse(date));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
