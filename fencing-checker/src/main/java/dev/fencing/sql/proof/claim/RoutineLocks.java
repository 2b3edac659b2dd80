package dev.fencing.sql.proof.claim;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.procedural.RoutineVariables;
import dev.fencing.sql.writes.Write;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the queries that a stored routine runs before a write in the same transaction, such as {@code SELECT id INTO
 * v_id FROM jobs … FOR UPDATE}. If nothing else assigns {@code v_id}, a later {@code WHERE id = v_id} selects either
 * the row that the query returned or, if {@code v_id} is NULL, no row.
 */
public final class RoutineLocks {

    /** How many tokens before a write are searched for locking queries. Queries further back are ignored. */
    private static final int WINDOW = 2_000;

    private final Tokens code;
    private final boolean atomic;
    private final Set<String> assignedOnce;
    private final int firstLoop;
    private final int lastLoop;
    private final int commitInLoop;

    /**
     * Prepares to search the body of a stored routine.
     *
     * @param atomic whether the body always runs in a transaction, even without a {@code START TRANSACTION}
     */
    public RoutineLocks(Tokens code, boolean atomic) {
        this.code = code;
        this.atomic = atomic;
        this.assignedOnce = RoutineVariables.assignedOnce(code);
        this.firstLoop = code.find(0, "LOOP", "WHILE", "REPEAT");
        int last = code.size() - 1;
        while (last > firstLoop && !code.is(last, "LOOP") && !code.is(last, "WHILE") && !code.is(last, "REPEAT")) {
            last--;
        }
        this.lastLoop = code.is(last - 1, "END") ? last : code.size();
        this.commitInLoop = code.find(firstLoop, "COMMIT", "ROLLBACK");
    }

    public List<RoutineLock> before(Write write) {
        int at = Collections.binarySearch(code.list(), write.at().get(0), Comparator.comparingInt(Token::start));
        if (at < 0 || (firstLoop < at && commitInLoop < lastLoop)) {
            // If the write may be in a loop that commits or rolls back, no lock can be trusted: a variable may still
            // hold a value from an earlier iteration, whose locks have been released.
            return List.of();
        }
        Tokens before = code.part(Math.max(0, at - WINDOW), at);
        List<RoutineLock> locks = new ArrayList<>();
        boolean inTransaction = atomic;
        for (int i = 0; i < before.size(); i++) {
            if (mayReleaseLocks(before, i)) {
                locks.clear();
                inTransaction = atomic;
            } else if ((before.is(i, "START") || before.is(i, "BEGIN"))
                    && (before.is(i + 1, "TRANSACTION") || before.is(i + 1, "TRAN"))) {
                locks.clear();
                inTransaction = true;
            } else if (inTransaction && (before.is(i, "SELECT") || before.is(i, "PERFORM"))) {
                query(before, i, write.writeScope().variables()).ifPresent(locks::add);
            }
        }
        return locks;
    }

    private static boolean mayReleaseLocks(Tokens code, int i) {
        if (code.is(i, "COMMIT") || code.is(i, "ROLLBACK")) {
            return !code.is(code.find(i, ";") + 1, "RETURN");
        }
        return code.isAny(i, "CALL", "EXEC", "EXECUTE", "PROCEDURE")
                || (code.is(i, "EXCEPTION") && code.is(i + 1, "WHEN"));
    }

    private Optional<RoutineLock> query(Tokens before, int start, RoutineVariables variables) {
        int parenthesis = before.is(start - 1, "(") ? 1 : 0;
        int lead = start - 1 - parenthesis;
        boolean loop = before.is(lead, "IN") && before.is(lead - 2, "FOR");
        int end = loop ? before.find(start, "LOOP") : before.find(start, ";");
        if (end == before.size()
                || !(loop
                        || before.isAny(
                                start - 1, ";", "BEGIN", "THEN", "ELSE", "LOOP", "DO", "TRAN", "TRANSACTION"))) {
            return Optional.empty();
        }
        List<Token> targets = new ArrayList<>(loop ? List.of(before.get(lead - 1)) : List.of());
        Tokens written = before.part(start, end - parenthesis);
        Tokens query = withoutTargets(written, targets);
        // Trust a variable to hold the query's result only if nothing else assigns it. Also exclude a name that the
        // query uses, since in MySQL a variable hides a column of the same name, and INTO @name, since a session
        // variable may keep its value from an earlier call.
        Set<String> mentioned = query.names().collect(Collectors.toSet());
        boolean into = written.find(0, "INTO") < written.size();
        List<String> names = targets.stream()
                .map(code::nameOf)
                .map(name -> assignedOnce.contains(name)
                                && !variables.overwritten().contains(name)
                                && !(into && name.startsWith("@"))
                                && !mentioned.contains(name)
                        ? name
                        : " ")
                .toList();
        return Query.of(query)
                .knownBranches()
                .filter(branches -> branches.size() == 1)
                .map(branches -> {
                    RoutineLock lock = new RoutineLock(query, branches.get(0), names);
                    lock.parseTests(before.part(end + 1, before.size()), written.find(0, "STRICT") < written.size());
                    return lock;
                });
    }

    /**
     * Returns the query without its {@code INTO a, b} clause or SQL Server's {@code @a =} assignments, and adds the
     * assigned variables to {@code targets}.
     */
    private static Tokens withoutTargets(Tokens statement, List<Token> targets) {
        List<Token> query = new ArrayList<>();
        query.add(new Token(TokenKind.WORD, statement.start(), statement.start(), "SELECT"));
        int from = statement.find(0, "FROM");
        int i = 1;
        while (i < statement.size()) {
            if (statement.is(i, "INTO")) {
                i += statement.is(i + 1, "STRICT") ? 1 : 0;
                do {
                    targets.add(statement.get(Math.min(i + 1, statement.size() - 1)));
                    i += 2;
                } while (statement.is(i, ","));
            } else if (i < from && statement.get(i).kind() == TokenKind.PARAMETER && statement.is(i + 1, "=")) {
                targets.add(statement.get(i));
                i += 2;
            } else {
                query.add(statement.get(i++));
            }
        }
        return statement.standingFor(query);
    }
}
