package dev.fencing.sql.script;

import dev.fencing.sql.Limit;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.lex.Lexer;
import dev.fencing.sql.procedural.AssignedValues;
import dev.fencing.sql.procedural.Variables;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Statements that share their variables: what stands between two {@code GO}, or all that one connection runs. */
public final class Batch {

    /** Characters of dynamic SQL that any script may execute, however short it is. */
    private static final long SHORT = 1_000_000;

    private static final String INSERT = "INSERT";

    private final SqlText text;
    private final List<Statement> statements;
    private final AtomicLong readings = new AtomicLong();
    private volatile @Nullable Variables variables;
    private volatile @Nullable AssignedValues values;

    Batch(SqlText text, List<Statement> statements) {
        this.text = text;
        this.statements = statements;
    }

    /** For code that shares nothing with other statements. */
    public static Batch alone(SqlText text) {
        return new Batch(text, List.of());
    }

    /**
     * Notes that a text of that length which the batch runs is read.
     *
     * @param length counted in characters; 0 to ask only
     * @return whether more may be read: many places that run one long text would take long
     */
    public boolean mayReadMore(int length) {
        return readings.addAndGet(length) < SHORT + (long) Limit.DYNAMIC_VOLUME.value() * text.length();
    }

    /** Resets the count of {@link #mayReadMore} for another pass over the statements. */
    public void startPass() {
        readings.set(0);
    }

    /** What is known of its variables; read once, when first asked for. */
    public Variables variables() {
        Variables known = variables;
        if (known == null) {
            known = Variables.inBatch(tokens());
            variables = known;
        }
        return known;
    }

    /** What it assigns to its variables; read once, when first asked for. */
    public AssignedValues values() {
        AssignedValues known = values;
        if (known == null) {
            known = Variables.valuesInBatch(tokens());
            values = known;
        }
        return known;
    }

    /** The statements that can affect a variable, each ended by a semicolon. */
    private Tokens tokens() {
        List<Token> all = new ArrayList<>();
        boolean inserted = false;
        for (Statement each : statements) {
            Tokens statement = each.tokens();
            int start = statement.start();
            if (!each.dataOnly() && Lexer.exceeded(statement).isEmpty()) {
                all.addAll(statement.list());
                inserted = false;
            } else if (!inserted && text.chars().regionMatches(true, start, INSERT, 0, INSERT.length())) {
                // An INSERT replaces LAST_INSERT_ID(); one keyword represents any number of them.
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
