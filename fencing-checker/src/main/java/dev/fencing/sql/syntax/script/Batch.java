package dev.fencing.sql.syntax.script;

import dev.fencing.sql.Limit;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.lex.Lexer;
import dev.fencing.sql.syntax.procedural.AssignedValues;
import dev.fencing.sql.syntax.procedural.RoutineVariables;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Statements that share their variables: those between two {@code GO} commands, or all that one connection runs. */
public final class Batch {

    /**
     * The number of characters of dynamic SQL that is parsed even for the shortest script. Longer scripts are allowed
     * more.
     */
    private static final long BASE_BUDGET = 1_000_000;

    private static final String INSERT = "INSERT";

    private final SqlText text;
    private final List<ScriptStatement> statements;
    private final AtomicLong parsedLength = new AtomicLong();
    private volatile @Nullable RoutineVariables variables;
    private volatile @Nullable AssignedValues values;

    Batch(SqlText text, List<ScriptStatement> statements) {
        this.text = text;
        this.statements = statements;
    }

    /** Returns the batch for code that shares no variables with other statements. */
    public static Batch alone(SqlText text) {
        return new Batch(text, List.of());
    }

    /**
     * Adds to the number of characters of dynamic SQL parsed for this batch, and checks the total against a limit. The
     * limit bounds the time if many statements execute the same long string.
     *
     * @param length the number of characters to add; 0 only checks the limit
     * @return whether more dynamic SQL may be parsed
     */
    public boolean mayReadMore(int length) {
        return parsedLength.addAndGet(length) < BASE_BUDGET + (long) Limit.DYNAMIC_VOLUME.value() * text.length();
    }

    /** Resets the count of {@link #mayReadMore} for another pass over the statements. */
    public void startPass() {
        parsedLength.set(0);
    }

    /** Returns the batch's variables, which are parsed on first use. */
    public RoutineVariables variables() {
        RoutineVariables known = variables;
        if (known == null) {
            known = RoutineVariables.inBatch(tokens());
            variables = known;
        }
        return known;
    }

    /** Returns the batch's assignments, which are parsed on first use. */
    public AssignedValues values() {
        AssignedValues known = values;
        if (known == null) {
            known = RoutineVariables.valuesInBatch(tokens());
            values = known;
        }
        return known;
    }

    /** Returns the statements that can affect a variable, each followed by a semicolon. */
    private Tokens tokens() {
        List<Token> all = new ArrayList<>();
        boolean inserted = false;
        for (ScriptStatement each : statements) {
            Tokens statement = each.tokens();
            int start = statement.start();
            if (!each.dataOnly() && Lexer.exceeded(statement).isEmpty()) {
                all.addAll(statement.list());
                inserted = false;
            } else if (!inserted && text.text().regionMatches(true, start, INSERT, 0, INSERT.length())) {
                // Keep only the keyword of a skipped INSERT, because the statement may change LAST_INSERT_ID(). One
                // keyword is enough for consecutive INSERTs.
                all.add(new Token(TokenKind.WORD, start, start + INSERT.length(), INSERT));
                inserted = true;
            } else {
                continue;
            }
            all.add(new Token(TokenKind.SYMBOL, statement.end(), statement.end(), ";"));
        }
        return new Tokens(text, all);
    }
}
