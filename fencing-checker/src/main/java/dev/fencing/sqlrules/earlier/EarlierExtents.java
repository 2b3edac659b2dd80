package dev.fencing.sqlrules.earlier;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.Reading;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.schema.SchemaChanges;
import dev.fencing.sql.syntax.dialect.DialectNames;
import dev.fencing.sql.syntax.script.RowChunks;
import dev.fencing.sql.syntax.script.ScriptStatement;
import dev.fencing.sql.syntax.script.ScriptStatements;
import dev.fencing.sql.writes.ParsedStatement;
import dev.fencing.sql.writes.parse.WriteFinder;
import dev.fencing.sqlrules.parse.ParsedSql;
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
            forEachIn(sql.dialect().on(DialectNames.named("auto")), sql, wanted, action);
        }
    }

    private static void forEachIn(Dialect dialect, ParsedSql sql, Predicate<Tokens> wanted, Consumer<Tokens> action) {
        for (ScriptStatement statement : ScriptStatements.split(sql.substitutedText(), dialect)) {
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
