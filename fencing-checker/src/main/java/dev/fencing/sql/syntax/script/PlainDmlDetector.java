package dev.fencing.sql.syntax.script;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.syntax.lex.Scanner;
import dev.fencing.sql.syntax.procedural.RoutineBranches;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognises, while a script is split, the statements that only change rows: an INSERT, UPDATE or similar without
 * variables, branches or schema changes. Database dumps consist mostly of them. They cannot affect the analysis of
 * other statements, so they are parsed once, when they are checked, and are not kept in memory.
 */
final class PlainDmlDetector {

    /**
     * Keywords that show that a statement may do more than change rows: it may branch, change the schema, run other SQL
     * or use {@code LAST_INSERT_ID}. They are grouped by length for a quick lookup.
     */
    private static final Map<Integer, List<String>> EFFECTS = Stream.concat(
                    RoutineBranches.BRANCHES.stream(),
                    Stream.of(
                            "IF", "DECLARE", "CREATE", "ALTER", "DROP", "EXEC", "EXECUTE", "PREPARE", "LAST_INSERT_ID"))
            .collect(Collectors.groupingBy(String::length));

    private boolean possible;
    private boolean variable;

    /** Starts a statement at the scanner's current token. */
    void begin(Scanner at) {
        possible = at.isAnyWord("INSERT", "REPLACE", "UPDATE", "DELETE", "MERGE", "COPY");
        variable = false;
    }

    void accept(Scanner at) {
        variable |= at.kind == TokenKind.PARAMETER && at.firstCharacter() == '@';
        if (possible && at.kind == TokenKind.WORD) {
            for (String word : EFFECTS.getOrDefault(at.end - at.start, List.of())) {
                possible &= !at.isWord(word);
            }
        }
    }

    boolean isPlain() {
        return possible && !variable;
    }

    boolean usesVariable() {
        return variable;
    }
}
