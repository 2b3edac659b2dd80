package dev.fencing.write;

import dev.fencing.sql.Batch;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.Lexer;
import dev.fencing.sql.Limit;
import dev.fencing.sql.Statement;
import dev.fencing.sql.Tokens;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds every write in a statement: its own, and those in the CTEs, bodies and texts that it holds. */
public final class WriteFinder {

    private WriteFinder() {}

    /** The writes in a statement that stands alone in the given surroundings. */
    public static List<Write> writesIn(Tokens statement, Surroundings surroundings, Dialect dialect) {
        Reading reading = new Reading(new Code(statement, dialect), surroundings, Batch.alone(statement.text()));
        CodeReader.read(reading);
        return reading.result().writes();
    }

    /** The writes in a statement. Takes time linear in the statement's length and never throws. */
    public static List<Write> writesIn(Statement statement, Dialect dialect) {
        return parse(statement, dialect).writes();
    }

    /** Returns the writes of a statement together with the SQL that it executes. */
    public static ParsedStatement parse(Statement statement, Dialect dialect) {
        Tokens tokens = statement.tokens();
        Surroundings script = Surroundings.script().with(statement.batch().variables());
        Optional<Limit> exceeded = Lexer.exceeded(tokens);
        if (exceeded.isPresent()) {
            Tokens unread = Tokens.opaque(tokens.text(), tokens.start(), tokens.end());
            return new ParsedStatement(
                    unread, List.of(new Write.Unread(unread, script, exceeded.get())), List.of(), Map.of());
        }
        Reading reading = new Reading(new Code(tokens.lexed(), dialect), script, statement.batch());
        Reading rows = reading.over(reading.code());
        CodeReader.read(reading);
        if (statement.rowsRun()) {
            ExecutedRows.read(rows);
        }
        return reading.result();
    }
}
