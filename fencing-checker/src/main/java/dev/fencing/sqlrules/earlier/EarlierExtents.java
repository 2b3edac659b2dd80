package dev.fencing.rule.earlier;

import dev.fencing.rule.parse.ParsedSql;
import dev.fencing.schema.SchemaChanges;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.Reading;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.dialect.Dialects;
import dev.fencing.sql.script.RowChunks;
import dev.fencing.sql.script.Statement;
import dev.fencing.sql.script.Statements;
import dev.fencing.write.ParsedStatement;
import dev.fencing.write.parse.WriteFinder;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Finds where statements ended for releases up to 0.12.0, which read a text in the dialect of its fingerprints. */
final class EarlierExtents {

    private EarlierExtents() {}

    /** Whether that dialect may see other tokens than today's. */
    static boolean mayDiffer(ParsedSql sql) {
        return !sql.fingerprintDialect().id().equals(sql.dialect().id()) || sql.isAmbiguous();
    }

    /**
     * Visits the statements, their writes and their schema changes.
     *
     * @param wanted selects the statements of a long text, so that a dump is not parsed twice
     */
    static void forEach(ParsedSql sql, Predicate<Tokens> wanted, Consumer<Tokens> action) {
        forEachIn(sql.fingerprintDialect(), sql, wanted, action);
        if (sql.dialect().basis() == Reading.Basis.DRIVER && sql.isAmbiguous()) {
            // Release 0.13.0 did not know every driver.
            forEachIn(sql.dialect().on(Dialects.named("auto")), sql, wanted, action);
        }
    }

    private static void forEachIn(Dialect dialect, ParsedSql sql, Predicate<Tokens> wanted, Consumer<Tokens> action) {
        for (Statement statement : Statements.split(sql.substitutedText(), dialect)) {
            if (sql.isShort() || wanted.test(statement.tokens())) {
                RowChunks.forEach(statement, dialect, chunk -> {
                    ParsedStatement parsed = WriteFinder.parse(chunk, dialect);
                    parsed.writes().forEach(write -> action.accept(parsed.extentOf(write)));
                    if (!chunk.dataOnly()) {
                        SchemaChanges.in(parsed, dialect).forEach(change -> action.accept(change.at()));
                    }
                    action.accept(chunk.tokens());
                });
            }
        }
    }
}
