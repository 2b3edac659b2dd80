package dev.fencing.sqlrules.parse;

import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.Limit;
import dev.fencing.sql.Reading;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.schema.SchemaChange;
import dev.fencing.sql.schema.SchemaChanges;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.dialect.DialectHints;
import dev.fencing.sql.syntax.lex.Lexer;
import dev.fencing.sql.syntax.psql.PsqlVariables;
import dev.fencing.sql.syntax.script.RowChunks;
import dev.fencing.sql.syntax.script.ScriptStatement;
import dev.fencing.sql.writes.ParsedStatement;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.WriteScope;
import dev.fencing.sql.writes.parse.WriteFinder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One SQL text with its dialect, split into statements and parsed on demand. Not thread-safe.
 *
 * <p>A short text caches its parsed statements, so each is parsed once. To keep memory from growing with the amount of
 * data, a long text caches nothing, and a script does not cache statements that only change data, such as INSERT.
 */
public final class ParsedSql {

    /** The length, in characters, of the longest text whose parsed statements are cached. */
    private static final int SHORT_TEXT = 100_000;

    private enum Kind {
        SCRIPT,
        STRING,
        JAVA_STRING
    }

    /**
     * What one statement does.
     *
     * @param hasParameters whether the statement contains a write and has bind parameters
     */
    record Effects(ParsedStatement statement, boolean hasParameters, List<SchemaChange> changes, List<Write> writes) {}

    private final SqlText text;
    private final Reading dialect;
    private final Kind kind;
    private final Map<Integer, Effects> effects = new HashMap<>();
    private final Map<String, ParsedSql> rewrites = new HashMap<>();
    private final Map<String, List<Tokens>> skippedPsqlValues = new HashMap<>();
    private PsqlVariables.@Nullable Filled substituted;

    private @Nullable OtherReadings others;
    private @Nullable Tokens tokens;

    /** The text by which baselines know this one, if that has other literals. */
    private @Nullable ParsedSql stored;

    private ParsedSql(SqlText text, Dialect dialect, Kind kind) {
        this.text = text;
        this.dialect = DialectChooser.given(dialect);
        this.kind = kind;
    }

    /** Wraps a script or migration. Its data statements, such as INSERT, are checked once and not kept in memory. */
    public static ParsedSql ofScript(SqlSource source) {
        return new ParsedSql(source.text(), source.dialect(), Kind.SCRIPT);
    }

    /** Wraps a string that a program executes, such as a mapper statement. Java strings come from {@link SqlParser}. */
    public static ParsedSql ofString(SqlSource source) {
        return new ParsedSql(source.text(), source.dialect(), Kind.STRING);
    }

    static ParsedSql ofJavaString(SqlText text, Dialect dialect) {
        return new ParsedSql(text, dialect, Kind.JAVA_STRING);
    }

    public SqlText text() {
        return text;
    }

    public Reading dialect() {
        return dialect;
    }

    /**
     * Returns the dialect used to compute fingerprints, the hashes by which a baseline recognises findings. For a Java
     * string it is always detected from the text and ignores the dialect option: javac and the Maven plugin share a
     * baseline, and the option may be set for only one of them. The driver never counts.
     */
    public Dialect fingerprintDialect() {
        return kind == Kind.JAVA_STRING
                ? DialectHints.stored(text.text())
                : dialect.stored().get();
    }

    /** Returns the hash of the whole text, for a fingerprint. */
    public StatementDigest digest() {
        StatementDigest digest = StatementDigest.of(text, 0, text.length(), fingerprintDialect());
        return new StatementDigest(digest.hash(), digest.complete(), digest.text(), digest.holes(), Optional.of(text));
    }

    /**
     * Returns the parsed form of {@code other}, in this text's dialect. {@code other} is this text with some parts
     * replaced, such as a configured table name.
     */
    public ParsedSql rewrittenAs(SqlText other) {
        return other.equals(text)
                ? this
                : rewrites.computeIfAbsent(other.text(), key -> new ParsedSql(other, dialect, kind));
    }

    /** The same for a text that baselines know as {@code known}, which differs from it only in single tokens. */
    public ParsedSql rewrittenAs(SqlText other, SqlText known) {
        ParsedSql rewritten = rewrittenAs(other);
        if (!known.text().equals(other.text())) {
            rewritten.stored = rewrittenAs(known);
        }
        return rewritten;
    }

    /** Returns the hash by which baselines know the whole text. */
    public StatementDigest storedDigest() {
        return stored == null ? digest() : stored.digest();
    }

    /** The same for a statement or query in this text. */
    public StatementDigest storedDigest(Tokens part) {
        if (stored == null || stored.tokens().size() != tokens().size()) {
            return StatementDigest.of(part.text(), part.start(), part.end(), fingerprintDialect());
        }
        Tokens same = stored.tokens().part(tokensBefore(part.start()), tokensBefore(part.end()));
        return StatementDigest.of(same.text(), same.start(), same.end(), stored.fingerprintDialect());
    }

    /** Whether the dialects that the text may have disagree on where a string, a comment or a statement ends. */
    public boolean isAmbiguous() {
        return !substituted().split().ambiguous().isEmpty();
    }

    private int tokensBefore(int offset) {
        return (int)
                tokens().list().stream().filter(each -> each.start() < offset).count();
    }

    /** Returns the writes of all statements, in order. */
    public List<Write> writes() {
        return writes(statement -> true);
    }

    /** Returns the writes of the statements that do not start with this keyword. */
    public List<Write> writesExcept(String keyword) {
        return writes(statement -> !statement.tokens().is(0, keyword));
    }

    /** Returns the column of this query's result that has the given label or position. */
    public BoundValue.Selected resultColumn(String column) {
        return new BoundValue.Selected(tokens(), column, token -> Optional.empty());
    }

    /** Returns all tokens, including separators and client commands. Do not call it for a script, which may be huge. */
    public Tokens tokens() {
        if (tokens == null) {
            Tokens all = isSingleStatement() ? statements().get(0).tokens().lexed() : Lexer.tokens(text, dialect);
            tokens = TokenCursor.of(all, dialect).tokens();
        }
        return tokens;
    }

    /** Returns the text with psql variables substituted. The offsets of the statements' tokens refer to this text. */
    public SqlText substitutedText() {
        return substituted().text();
    }

    List<ScriptStatement> statements() {
        return others().statements();
    }

    private OtherReadings others() {
        if (others == null) {
            others = new OtherReadings(substitutedText(), dialect, substituted().split());
        }
        return others;
    }

    /** Returns the writes and schema changes of a statement, from the cache if possible. */
    Effects effects(int index) {
        Effects known = effects.get(index);
        if (known == null) {
            ScriptStatement statement = statements().get(index);
            known = parse(statement, index);
            if (isShort() && (kind != Kind.SCRIPT || !statement.dataOnly())) {
                effects.put(index, known);
            }
        }
        return known;
    }

    /** Whether the text is short enough for its parsed statements to be cached. */
    public boolean isShort() {
        return text.length() <= SHORT_TEXT;
    }

    /** Parses a statement, or each chunk of its rows if it is a long INSERT. */
    void forEachChunk(int index, Consumer<Effects> action) {
        if (isShort()) {
            action.accept(effects(index));
        } else {
            RowChunks.forEach(statements().get(index), dialect, chunk -> action.accept(parse(chunk, index)));
        }
    }

    /**
     * Resets the count of dynamic SQL analysed so far. Its limit applies separately to each iteration over the
     * statements.
     */
    void startPass() {
        statements().forEach(statement -> statement.batch().startPass());
    }

    private List<Write> writes(Predicate<ScriptStatement> selected) {
        startPass();
        List<Write> writes = new ArrayList<>();
        for (int i = 0; i < statements().size(); i++) {
            if (selected.test(statements().get(i))) {
                writes.addAll(effects(i).writes());
            }
        }
        return writes;
    }

    private boolean isSingleStatement() {
        if (statements().size() != 1 || !substitutedText().equals(text)) {
            return false;
        }
        Tokens statement = statements().get(0).tokens();
        return text.text().substring(0, statement.start()).isBlank()
                && text.text().substring(statement.end(), text.length()).isBlank();
    }

    private PsqlVariables.Filled substituted() {
        if (substituted == null) {
            substituted = PsqlVariables.fillIn(text, dialect);
        }
        return substituted;
    }

    private Effects parse(ScriptStatement statement, int index) {
        ParsedStatement parsed = WriteFinder.parse(statement, dialect);
        List<Write> writes = new ArrayList<>(parsed.writes());
        writes.addAll(others().writesAt(index));
        if (!substituted().unfilled().isEmpty()) {
            skippedSubstitutions(parsed.tokens()).ifPresent(writes::add);
        }
        return new Effects(
                parsed,
                !writes.isEmpty() && parsed.tokens().has(TokenKind.PARAMETER),
                statement.dataOnly() ? List.of() : SchemaChanges.in(parsed, dialect),
                writes);
    }

    /**
     * Returns a {@link Write.Unread}, which reports the statement as not analysed, if a psql variable in it was left
     * unsubstituted because {@link Limit#PSQL_SUBSTITUTION} was reached.
     */
    private Optional<Write> skippedSubstitutions(Tokens statement) {
        List<List<Tokens>> parts = new ArrayList<>();
        for (String value : substituted()
                .unfilled()
                .subMap(statement.start(), statement.end())
                .values()) {
            parts.add(skippedPsqlValues.computeIfAbsent(
                    value, key -> List.of(Tokens.opaque(SqlText.of(key), 0, key.length()))));
        }
        if (parts.isEmpty()) {
            return Optional.empty();
        }
        parts.add(List.of(statement));
        return Optional.of(new Write.Unread(statement, WriteScope.script(), Limit.PSQL_SUBSTITUTION, parts, false));
    }
}
