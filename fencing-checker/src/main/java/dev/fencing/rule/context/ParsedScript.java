package dev.fencing.rule.context;

import dev.fencing.schema.SchemaChange;
import dev.fencing.schema.SchemaChanges;
import dev.fencing.sql.Limit;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.psql.PsqlVariables;
import dev.fencing.sql.script.RowChunks;
import dev.fencing.sql.script.Statement;
import dev.fencing.sql.script.Statements;
import dev.fencing.write.ParsedStatement;
import dev.fencing.write.Write;
import dev.fencing.write.WriteScope;
import dev.fencing.write.parse.WriteFinder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One SQL text, parsed statement by statement. Only statements that change the schema stay in memory, so the memory
 * needed does not depend on how much data the text holds.
 */
public final class ParsedScript {

    private final SqlSource source;
    private final int migration;
    private final List<Statement> statements;
    private final NavigableMap<Integer, String> unfilled;
    private final Map<String, List<Tokens>> unfilledValues = new HashMap<>();
    private final Map<Integer, Step> schemaSteps = new LinkedHashMap<>();

    /** The statements in which the first pass found no write and no schema change. They are not parsed again. */
    private final BitSet readOnly = new BitSet();

    private ParsedScript(SqlSource written, int migration) {
        PsqlVariables.Filled filled = PsqlVariables.fillIn(written.text(), written.dialect());
        this.source = new SqlSource(written.path(), filled.text(), written.dialect());
        this.migration = migration;
        this.unfilled = filled.unfilled();
        this.statements = Statements.split(source.text(), source.dialect());
    }

    /** @param migration which step of its history the text belongs to, from 0 */
    public static ParsedScript of(SqlSource written, int migration) {
        ParsedScript unit = new ParsedScript(written, migration);
        for (int i = 0; i < unit.statements.size(); i++) {
            if (!unit.statements.get(i).dataOnly()) {
                Step step = unit.step(i);
                // A limit reached in this pass may hide a schema change, so it must be reported in the next.
                if (!step.changes().isEmpty()
                        || step.writes().stream()
                                .anyMatch(write -> write instanceof Write.Unread unread
                                        && unread.limit() == Limit.DYNAMIC_VOLUME)) {
                    unit.schemaSteps.put(i, step);
                } else if (step.writes().isEmpty()) {
                    unit.readOnly.set(i);
                }
            }
        }
        return unit;
    }

    public SqlSource source() {
        return source;
    }

    public SqlText text() {
        return source.text();
    }

    public int migration() {
        return migration;
    }

    public List<Statement> statements() {
        return statements;
    }

    /** Returns the statements that change the schema, in order. */
    public Collection<Step> schemaSteps() {
        return schemaSteps.values();
    }

    public Step step(int index) {
        Step known = schemaSteps.get(index);
        return known == null ? parse(index, statements.get(index)) : known;
    }

    /** Visits every statement in order. A long INSERT is visited once for each chunk of its rows. */
    public void forEachStep(Consumer<Step> action) {
        statements.forEach(statement -> statement.batch().startPass());
        for (int i = 0; i < statements.size(); i++) {
            int index = i;
            Step known = schemaSteps.get(i);
            if (readOnly.get(i)) {
                // Its tokens may still call a routine or set a counter.
                ParsedStatement tokens =
                        new ParsedStatement(statements.get(i).tokens(), List.of(), List.of(), Map.of());
                action.accept(new Step(this, i, tokens, false, List.of(), List.of()));
            } else if (known == null) {
                RowChunks.forEach(statements.get(i), source.dialect(), chunk -> action.accept(parse(index, chunk)));
            } else {
                action.accept(known);
            }
        }
    }

    private Step parse(int index, Statement statement) {
        ParsedStatement parsed = WriteFinder.parse(statement, source.dialect());
        Tokens tokens = parsed.tokens();
        List<Write> writes = new ArrayList<>(parsed.writes());
        if (!unfilled.isEmpty()) {
            unsubstituted(tokens).ifPresent(writes::add);
        }
        return new Step(
                this,
                index,
                parsed,
                !writes.isEmpty() && tokens.has(TokenKind.PARAMETER),
                statement.dataOnly() ? List.of() : SchemaChanges.in(parsed, source.dialect()),
                writes);
    }

    private Optional<Write> unsubstituted(Tokens statement) {
        List<List<Tokens>> parts = new ArrayList<>();
        for (String value : unfilled.subMap(statement.start(), statement.end()).values()) {
            parts.add(unfilledValues.computeIfAbsent(
                    value, text -> List.of(Tokens.opaque(SqlText.of(text), 0, text.length()))));
        }
        if (parts.isEmpty()) {
            return Optional.empty();
        }
        parts.add(List.of(statement));
        return Optional.of(new Write.Unread(statement, WriteScope.script(), Limit.PSQL_SUBSTITUTION, parts, false));
    }

    /**
     * One statement of the text.
     *
     * @param isBound whether it writes and has bind parameters
     */
    public record Step(
            ParsedScript unit,
            int index,
            ParsedStatement statement,
            boolean isBound,
            List<SchemaChange> changes,
            List<Write> writes) {

        /** Two statements are two, even if they say the same. */
        @Override
        public boolean equals(Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }

        /** The routine, trigger or rule that the statement defines, if it does; its writes are not run by it. */
        public List<SchemaChange.Define> defines() {
            List<SchemaChange.Define> defines = new ArrayList<>();
            for (SchemaChange change : changes) {
                if (change instanceof SchemaChange.Define define) {
                    defines.add(define);
                }
            }
            return defines;
        }
    }

    /** Where the first of some tokens stands in the source. */
    public static int start(Tokens tokens) {
        return tokens.text().sourceOffset(tokens.start());
    }

    /** Where the last of some tokens ends in the source. */
    public static int end(Tokens tokens) {
        return Math.max(start(tokens), tokens.text().sourceOffset(Math.max(tokens.end() - 1, tokens.start())) + 1);
    }
}
