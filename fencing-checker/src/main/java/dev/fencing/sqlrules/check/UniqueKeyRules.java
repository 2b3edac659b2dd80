package dev.fencing.sqlrules.check;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.schema.Column;
import dev.fencing.sql.schema.SchemaChange;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sqlrules.message.SchemaMessages;
import dev.fencing.sqlrules.parse.ParsedScript;
import dev.fencing.sqlrules.result.PendingResult;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Reports a claim table that is created with another primary key than its declared key, unless that is made unique too.
 */
public final class UniqueKeyRules {

    private final Declarations declarations;
    private final Map<ClaimTable, PendingResult> open = new LinkedHashMap<>();

    UniqueKeyRules(Declarations declarations) {
        this.declarations = declarations;
    }

    void check(ParsedScript.Step step) {
        for (SchemaChange change : step.changes()) {
            if (change instanceof SchemaChange.CreateTable create) {
                declarations.claim(create.table()).ifPresent(table -> created(table, create, step));
            }
        }
        Tokens tokens = step.statement().tokens();
        // After a rename or a drop, the CREATE TABLE no longer describes the table of this name.
        open.keySet()
                .removeIf(table -> tokens.names().anyMatch(table.name().name()::equals)
                        && (tokens.hasAny("RENAME")
                                || (tokens.is(0, "DROP") && tokens.is(1, "TABLE"))
                                || makesUnique(tokens, table.declaredKey())));
    }

    Collection<PendingResult> results() {
        return open.values();
    }

    private void created(ClaimTable table, SchemaChange.CreateTable create, ParsedScript.Step step) {
        List<String> primary = create.columns().stream()
                .filter(Column::inKey)
                .map(Column::name)
                .toList();
        // The SQL that stands for a changelog has no indexes, and one Java string does not show the others.
        boolean isShown =
                primary.containsAll(table.declaredKey()) || step.script().path().endsWith(".sql");
        if (isShown
                && !table.hasTicket()
                && !table.declaredKey().isEmpty()
                && !table.declaredKey().containsAll(primary)) {
            open.put(
                    table,
                    PendingResult.ofChange(
                            step, create.at(), table.name(), Optional.of(SchemaMessages.keyNotUnique(table, primary))));
        }
    }

    /** Whether a statement declares that no two rows agree in all of some columns. */
    public static boolean makesUnique(Tokens tokens, List<String> key) {
        // A partial index lets a finished job and a new one share their key.
        return tokens.isAny(0, "CREATE", "ALTER") && !tokens.hasAny("WHERE") && hasUnique(tokens, 1, key);
    }

    /** The same for a part of such a statement, from one of its tokens on. */
    public static boolean hasUnique(Tokens tokens, int from, List<String> key) {
        TokenCursor cursor = TokenCursor.of(tokens);
        for (int at = from; at < tokens.size(); at++) {
            if (key.contains(tokens.nameOf(tokens.get(at))) && isUniqueColumn(tokens, cursor, at)) {
                return true;
            } else if (tokens.isAny(at, "UNIQUE", "PRIMARY")) {
                int list = tokens.find(at, "(", ",", ")");
                if (tokens.is(list, "(")
                        && cursor.groupEnd(list) > list
                        && listsOnly(tokens.part(list, cursor.groupEnd(list)), key)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** A generated column is unique by itself, even if partitioning forces another one into the primary key. */
    private static boolean isUniqueColumn(Tokens tokens, TokenCursor cursor, int name) {
        int end = tokens.find(name, "(", ",", ")");
        while (tokens.is(end, "(")) {
            end = tokens.find(Math.max(end, cursor.groupEnd(end)) + 1, "(", ",", ")");
        }
        return tokens.part(name, end)
                .hasAny(
                        "UNIQUE",
                        "PRIMARY",
                        "SERIAL",
                        "BIGSERIAL",
                        "IDENTITY",
                        "AUTO_INCREMENT",
                        "NEXTVAL",
                        "GEN_RANDOM_UUID");
    }

    private static boolean listsOnly(Tokens list, List<String> key) {
        return IntStream.range(1, list.size())
                .filter(at -> list.isAny(at - 1, "(", ",") && list.get(at).isName())
                // In lower(name) the column follows, and in name(10) it does not.
                .filter(at -> !(list.is(at + 1, "(")
                        && at + 2 < list.size()
                        && list.get(at + 2).isName()))
                .allMatch(at -> key.contains(list.nameOf(list.get(at))));
    }
}
