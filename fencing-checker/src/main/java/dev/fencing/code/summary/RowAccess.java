package dev.fencing.code.summary;

import dev.fencing.code.tree.Span;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.rule.parse.Placeholders;
import dev.fencing.rule.parse.SqlParser;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.table.Declarations;
import dev.fencing.table.FencedTable;
import dev.fencing.table.TableName;
import dev.fencing.text.Alternative;
import dev.fencing.text.Expansion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * How a statement accesses a fenced table.
 *
 * @param locks whether it locks or stamps the rows
 * @param stored where the values that an update stores are bound
 * @param compared where the expected old values of a compare-and-set are bound
 */
public record RowAccess(TableName table, boolean locks, List<Span> stored, List<Span> compared) {

    private static final List<String> LOCKING = List.of("UPDATE", "SHARE", "UPDLOCK", "XLOCK", "HOLDLOCK");

    public static List<RowAccess> of(SqlUse use, SqlParser parser, Declarations declarations) {
        List<RowAccess> accesses = new ArrayList<>();
        for (Alternative sql : Expansion.of(use.text())) {
            Tokens tokens = parser.parse(sql.atUse()).tokens();
            if (tokens.is(0, "UPDATE")) {
                table(tokens, 1, declarations)
                        .ifPresent(table -> accesses.add(update(table, tokens, use, Placeholders.in(parser.parse(sql.atUse())))));
            } else if (tokens.is(0, "SELECT")) {
                boolean locks = tokens.list().stream()
                        .anyMatch(token -> LOCKING.stream().anyMatch(token::is));
                for (int i = 0; i < tokens.size(); i++) {
                    if (tokens.is(i, "FROM") || tokens.is(i, "JOIN")) {
                        table(tokens, i + 1, declarations)
                                .ifPresent(table -> accesses.add(new RowAccess(table, locks, List.of(), List.of())));
                    }
                }
            }
        }
        return accesses;
    }

    private static Optional<TableName> table(Tokens tokens, int first, Declarations declarations) {
        int end = first + (tokens.is(first + 1, ".") ? 3 : 1);
        return end > tokens.size()
                ? Optional.empty()
                : TableName.parse(tokens.part(first, end).asWritten())
                        .flatMap(declarations::fenced)
                        .map(FencedTable::name);
    }

    private static RowAccess update(TableName table, Tokens tokens, SqlUse use, Placeholders parameters) {
        List<Span> keys = new ArrayList<>();
        List<Span> stored = new ArrayList<>();
        List<Span> compared = new ArrayList<>();
        Set<String> assigned = new HashSet<>();
        boolean inCondition = false;
        int ordinal = 0;
        for (int i = 2; i < tokens.size(); i++) {
            inCondition |= tokens.is(i, "WHERE");
            String column = tokens.is(i - 1, "=") ? tokens.get(i - 2).value().toLowerCase(Locale.ROOT) : "";
            if (!inCondition && !column.isEmpty()) {
                assigned.add(column);
            }
            if (tokens.get(i).kind() == TokenKind.PARAMETER) {
                Optional<Span> at = use.bound(tokens.get(i).value(), ordinal++, parameters)
                        .filter(bound -> !(bound.source() instanceof Source.Claim))
                        .map(SqlUse.Bound::at);
                if (!inCondition) {
                    at.ifPresent(stored::add);
                } else {
                    at.ifPresent(assigned.contains(column) ? compared::add : keys::add);
                }
            }
        }
        // Values that are bound together, as one array, cannot be told from the key.
        stored.removeAll(keys);
        return new RowAccess(table, true, stored, compared);
    }

    /** Whether it stores a tainted value without also comparing one, as a compare-and-set does. */
    public boolean overwrites(TableName read, Predicate<Span> tainted) {
        return table.equals(read)
                && stored.stream().anyMatch(tainted)
                && compared.stream().noneMatch(tainted);
    }
}
