package dev.fencing.sql.proof.claim;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.SelectItem;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.ClaimTable;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells which results of a claim, or of a query that reads it back, cannot be its epoch. */
public record ResultLabels(Tokens statement, ClaimTable table) {

    public boolean returnsJobs() {
        return statement.names().anyMatch(table.name().name()::equals) && !items().isEmpty();
    }

    public boolean hasOnlyKey() {
        return items().stream()
                .allMatch(item ->
                        item.column().filter(table.keyColumns()::contains).isPresent());
    }

    /** Whether a label, or a position counted from 1, is known to give another column than the epoch. */
    public boolean isOtherColumn(String label) {
        List<SelectItem> items = items();
        boolean hasStar = items.stream().anyMatch(SelectItem::isStar);
        for (int i = 0; i < items.size(); i++) {
            SelectItem item = items.get(i);
            if (item.name().equals(Optional.of(label)) || (!hasStar && label.equals(String.valueOf(i + 1)))) {
                return item.column().filter(column -> !mayBeEpoch(column)).isPresent();
            }
        }
        return hasStar && !label.chars().allMatch(Character::isDigit) && !mayBeEpoch(label);
    }

    private List<SelectItem> items() {
        TokenCursor code = TokenCursor.of(statement);
        int start = code.find(0, code.size(), "RETURNING", "OUTPUT");
        if (start < code.size()) {
            return returnedAt(code, start);
        }
        return Query.startsAt(code, 0)
                ? Query.of(statement).onlyBranch().map(Select::items).orElse(List.of())
                : List.of();
    }

    private static List<SelectItem> returnedAt(TokenCursor code, int keyword) {
        return SelectItem.listOf(
                code.part(keyword + 1, code.find(keyword + 1, code.size(), "FROM", "WHERE", "INTO", ";", ")")));
    }

    /** An inner query may rename the epoch, or compute the value that the claim stores. */
    private boolean mayBeEpoch(String column) {
        TokenCursor code = TokenCursor.of(statement);
        Stream<SelectItem> all = Stream.concat(
                Select.allIn(statement).stream().flatMap(select -> select.items().stream()),
                IntStream.range(0, code.size())
                        .filter(at -> code.is(at, "RETURNING"))
                        .boxed()
                        .flatMap(at -> returnedAt(code, at).stream()));
        return column.equals(table.epochColumn())
                || isCopied(code, column, table.epochColumn())
                || isCopied(code, table.epochColumn(), column)
                || all.anyMatch(item -> item.alias().equals(Optional.of(column))
                        && !item.column().equals(item.alias()));
    }

    /** {@code SET lease_epoch = counter.value} */
    private static boolean isCopied(TokenCursor code, String from, String to) {
        return IntStream.range(0, code.size())
                .filter(at -> code.is(at, to) && code.is(at + 1, "="))
                .anyMatch(at -> code.is(code.is(at + 3, ".") ? at + 4 : at + 2, from));
    }
}
