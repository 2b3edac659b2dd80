package dev.fencing.sqlrules.parse;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.Limit;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.schema.SchemaChange;
import dev.fencing.sql.syntax.script.ScriptStatement;
import dev.fencing.sql.writes.ParsedStatement;
import dev.fencing.sql.writes.Write;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A SQL text that is being checked, with its file, the index of its migration, and a {@link Step} for each statement.
 * Statements that change the schema are parsed in advance, because they decide which tables are protected.
 */
public final class ParsedScript {

    private final String path;
    private final ParsedSql sql;
    private final int migration;
    private final Map<Integer, Step> schemaSteps = new LinkedHashMap<>();

    /**
     * The indexes of the statements in which the advance parse found no write and no schema change, if the text is too
     * long for that parse to be cached. They are not parsed again.
     */
    private final BitSet readOnly = new BitSet();

    private ParsedScript(String path, ParsedSql sql, int migration) {
        this.path = path;
        this.sql = sql;
        this.migration = migration;
    }

    /** Parses a script that belongs to the migration with this zero-based index. */
    public static ParsedScript of(SqlSource source, int migration) {
        return of(source.path(), ParsedSql.ofScript(source), migration);
    }

    public static ParsedScript of(String path, ParsedSql sql, int migration) {
        ParsedScript script = new ParsedScript(path, sql, migration);
        sql.startPass();
        for (int i = 0; i < sql.statements().size(); i++) {
            if (!sql.statements().get(i).dataOnly()) {
                Step step = script.step(i);
                // A statement that exceeds the limit on dynamic SQL may hide a schema change. Keep this parse of it, so
                // that the limit is reported when the statements are checked.
                if (!step.changes().isEmpty()
                        || step.writes().stream().anyMatch(ParsedScript::exceedsDynamicSqlLimit)) {
                    script.schemaSteps.put(i, step);
                } else if (step.writes().isEmpty() && !sql.isShort()) {
                    script.readOnly.set(i);
                }
            }
        }
        return script;
    }

    public String path() {
        return path;
    }

    /** Returns the text, with psql variables substituted. */
    public SqlText text() {
        return sql.substitutedText();
    }

    public Dialect dialect() {
        return sql.dialect();
    }

    public ParsedSql sql() {
        return sql;
    }

    public SqlSource source() {
        return new SqlSource(path, text(), dialect());
    }

    public int migration() {
        return migration;
    }

    public List<ScriptStatement> statements() {
        return sql.statements();
    }

    /** Returns the statements that change the schema, in order. */
    public Collection<Step> schemaSteps() {
        return schemaSteps.values();
    }

    public Step step(int index) {
        Step known = schemaSteps.get(index);
        return known == null ? step(index, sql.effects(index)) : known;
    }

    /** Visits every statement in order. A long INSERT is visited once for each chunk of its rows. */
    public void forEachStep(Consumer<Step> action) {
        sql.startPass();
        for (int i = 0; i < statements().size(); i++) {
            int index = i;
            Step known = schemaSteps.get(i);
            if (readOnly.get(i)) {
                // A statement without writes may still call a routine or set a sequence. Its tokens are enough to
                // detect that.
                ParsedStatement tokens =
                        new ParsedStatement(statements().get(i).tokens(), List.of(), List.of(), Map.of());
                action.accept(new Step(this, i, tokens, false, List.of(), List.of()));
            } else if (known == null) {
                sql.forEachChunk(i, chunk -> action.accept(step(index, chunk)));
            } else {
                action.accept(known);
            }
        }
    }

    /** Returns the offset in the source file at which the tokens start. */
    public static int start(Tokens tokens) {
        return tokens.text().sourceOffset(tokens.start());
    }

    /** Returns the offset in the source file at which the tokens end. */
    public static int end(Tokens tokens) {
        return Math.max(start(tokens), tokens.text().sourceOffset(Math.max(tokens.end() - 1, tokens.start())) + 1);
    }

    private Step step(int index, ParsedSql.Effects effects) {
        return new Step(this, index, effects.statement(), effects.hasParameters(), effects.changes(), effects.writes());
    }

    private static boolean exceedsDynamicSqlLimit(Write write) {
        return write instanceof Write.Unread unread && unread.limit() == Limit.DYNAMIC_VOLUME;
    }

    /**
     * One statement of the script.
     *
     * @param hasParameters whether the statement contains a write and has bind parameters
     */
    public record Step(
            ParsedScript script,
            int index,
            ParsedStatement statement,
            boolean hasParameters,
            List<SchemaChange> changes,
            List<Write> writes) {

        /** Compares by identity, because a script may contain the same statement twice. */
        @Override
        public boolean equals(Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }

        /** Returns the name that a {@code PREPARE} gives its statement, in lower case. */
        public Optional<String> prepares() {
            return nameAfter("PREPARE");
        }

        /** Returns the name of the prepared statement that an {@code EXECUTE} runs, in lower case. */
        public Optional<String> executes() {
            return nameAfter("EXECUTE");
        }

        /** Returns the routines, triggers and rules that the statement defines. Their writes run later. */
        public List<SchemaChange.Define> defines() {
            List<SchemaChange.Define> defines = new ArrayList<>();
            for (SchemaChange change : changes) {
                if (change instanceof SchemaChange.Define define) {
                    defines.add(define);
                }
            }
            return defines;
        }

        private Optional<String> nameAfter(String verb) {
            Tokens tokens = statement.tokens();
            return tokens.size() > 1 && tokens.is(0, verb)
                    ? Optional.of(tokens.get(1).lowerCase())
                    : Optional.empty();
        }
    }
}
