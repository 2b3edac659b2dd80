package dev.fencing.sql.syntax.psql;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.Limit;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.lex.Lexer;
import dev.fencing.sql.syntax.psql.PsqlValues.Value;
import dev.fencing.sql.syntax.script.RowChunks;
import dev.fencing.sql.syntax.script.ScriptStatement;
import dev.fencing.sql.syntax.script.ScriptStatements;
import dev.fencing.sql.syntax.script.Split;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Substitutes psql variables as psql does: after {@code \set name text}, the text replaces {@code :name},
 * {@code :"name"} and {@code :'name'} (psql manual, "SQL Interpolation").
 *
 * <p>A variable that the script sets to an unknown value is not the caller's epoch. Where it is used as a value, it is
 * replaced by a subquery, so that the checks do not take it for a parameter. A variable that is used as a condition, as
 * in {@code WHERE :filter}, may expand to any condition, so it becomes a {@link SqlText#HOLE}. Other variables are left
 * unchanged.
 */
public final class PsqlVariables {

    private static final Set<String> BEFORE_CONDITIONS = Set.of("WHERE", "AND", "OR", "NOT", "ON", "WHEN");

    private static final Set<String> AFTER_VALUES = Set.of("IS", "IN", "LIKE", "ILIKE", "BETWEEN", "COLLATE", "NOT");

    private final SqlText script;
    private final String text;
    private final SqlText.Builder substituted = SqlText.builder();
    private final PsqlValues values = new PsqlValues();
    private final NavigableMap<Integer, String> unfilled = new TreeMap<>();
    private final Map<String, String> distinct = new HashMap<>();
    private int copied;
    private int filled;

    private PsqlVariables(SqlText script) {
        this.script = script;
        this.text = script.text();
    }

    /**
     * A script after substitution, and its statements.
     *
     * @param unfilled the values that were not substituted because of {@link Limit#PSQL_SUBSTITUTION}, by their offset
     *     in {@code text}
     */
    public record Filled(SqlText text, Split split, NavigableMap<Integer, String> unfilled) {}

    /** Substitutes the variables of a script. A script without psql commands is returned unchanged. */
    public static Filled fillIn(SqlText script, Dialect dialect) {
        boolean psql = dialect.clientCommands() == Dialect.ClientCommands.PSQL
                || dialect.clientCommands() == Dialect.ClientCommands.ANY;
        Split split = ScriptStatements.read(script, dialect);
        return psql && PsqlCommands.areIn(script.text())
                ? new PsqlVariables(script).filledIn(split, dialect)
                : new Filled(script, split, Collections.emptyNavigableMap());
    }

    private Filled filledIn(Split split, Dialect dialect) {
        Tokens before = Tokens.none(script);
        int from = 0;
        int colon = text.indexOf(':');
        for (ScriptStatement statement : split.statements()) {
            Tokens next = statement.tokens();
            run(before, from, next.start());
            if (colon >= 0 && colon < next.start()) {
                colon = text.indexOf(':', next.start());
            }
            if (colon >= 0 && colon < next.end()) {
                fillStatement(statement, dialect);
            }
            before = Lexer.exceeded(next).isEmpty() ? next : Tokens.none(script);
            from = statement.copyData() ? afterCopyData(next.end()) : next.end();
        }
        if (filled == 0) {
            return new Filled(script, split, unfilled);
        }
        // A value may contain semicolons, so the result is split again.
        SqlText result = substituted.append(script.slice(copied, text.length())).build();
        return new Filled(result, ScriptStatements.read(result, dialect), unfilled);
    }

    private void fillStatement(ScriptStatement statement, Dialect dialect) {
        // RowChunks divides a long INSERT into several statements that repeat its beginning and end. Collect the
        // substitutions by offset first, so that each is applied once and in order.
        Map<Integer, Substitution> found = new TreeMap<>();
        RowChunks.forEach(statement, dialect, chunk -> {
            Tokens tokens = chunk.tokens();
            int size = Lexer.exceeded(tokens).isEmpty() ? tokens.size() : 0;
            for (int i = 0; i < size; i++) {
                Token token = tokens.get(i);
                valueAt(tokens, i)
                        .ifPresent(value -> found.put(
                                token.start(), new Substitution(token, distinct.computeIfAbsent(value, same -> same))));
            }
        });
        found.values().forEach(each -> fill(each.token(), each.value()));
    }

    private record Substitution(Token token, String value) {}

    private void run(Tokens before, int from, int to) {
        for (PsqlCommands.Command command : PsqlCommands.between(text, Math.min(from, to), to)) {
            values.run(command, before);
        }
    }

    private int afterCopyData(int from) {
        int end = text.indexOf("\n\\.", from);
        return end < 0 ? from : end + 3;
    }

    private Optional<String> valueAt(Tokens statement, int i) {
        Token token = statement.get(i);
        if (token.kind() != TokenKind.PARAMETER || text.charAt(token.start()) != ':') {
            return Optional.empty();
        }
        String name = statement.nameOf(token);
        char quote = text.charAt(token.start() + 1);
        boolean quoted = quote == '\'' || quote == '"';
        Optional<Value> value = values.of(name);
        if (value.isPresent() && value.get() instanceof Value.Known known) {
            String mark = String.valueOf(quote);
            return Optional.of(quoted ? mark + known.text().replace(mark, mark + mark) + mark : known.text());
        } else if (!quoted && isCondition(statement, i)) {
            return Optional.of(String.valueOf(SqlText.HOLE));
        } else if (value.isPresent() && isValue(statement, i)) {
            return Optional.of("(SELECT \"" + name.replace("\"", "\"\"") + "\" FROM \"\\gset\")");
        }
        return Optional.empty();
    }

    private void fill(Token token, String value) {
        int length = value.length();
        if (filled + length > Limit.PSQL_SUBSTITUTION.value()) {
            unfilled.put(substituted.length() + token.start() - copied, value);
            return;
        }
        substituted.append(script.slice(copied, token.start()));
        SqlText inserted = SqlText.builder()
                .appendWithHoles(value, script.sourceOffset(token.start()))
                .build();
        // The variable may have been set to a placeholder.
        boolean mayBeSecret = script.hasFilledPart(0, token.start());
        substituted.append(mayBeSecret ? inserted.writtenAs(script.shown(token.start(), token.end())) : inserted);
        copied = token.end();
        filled += length + 1;
    }

    /**
     * Returns whether the psql variable at {@code i} stands for a whole condition, as in {@code WHERE :filter}, or for
     * the rest of one, as in {@code WHERE id = 1 :more}.
     */
    private static boolean isCondition(Tokens statement, int i) {
        if (i == 0) {
            return false;
        }
        Token before = statement.get(i - 1);
        boolean continues = before.kind() != TokenKind.SYMBOL && before.kind() != TokenKind.WORD;
        boolean begins = before.kind() == TokenKind.WORD
                && BEFORE_CONDITIONS.contains(before.upperCase())
                && !endsBetween(statement, i - 1)
                && !isOperand(statement, i + 1);
        return continues || begins;
    }

    private static boolean endsBetween(Tokens statement, int and) {
        for (int i = and - 1; i >= 0 && i > and - 8; i--) {
            if (statement.is(i, "BETWEEN")) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the token at {@code i} is an operator, so that the preceding token is its operand. */
    private static boolean isOperand(Tokens statement, int i) {
        if (i >= statement.size()) {
            return false;
        }
        Token token = statement.get(i);
        return token.kind() == TokenKind.SYMBOL
                ? !token.is(")") && !token.is(";")
                : token.kind() == TokenKind.WORD && AFTER_VALUES.contains(token.upperCase());
    }

    /**
     * Returns whether the psql variable at {@code i} is used as a value, as in {@code epoch < :x}, and not as a name or
     * a whole statement.
     */
    private static boolean isValue(Tokens statement, int i) {
        if (i == 0) {
            return false;
        }
        Token before = statement.get(i - 1);
        return before.kind() == TokenKind.SYMBOL
                ? !before.is(".") && !before.is(";")
                : statement.is(i - 1, "BETWEEN") || statement.is(i - 1, "AND") || isOperand(statement, i + 1);
    }
}
