package dev.fencing.sqlrules.parse;

import dev.fencing.sql.Reading;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.SyntaxFault;
import dev.fencing.sql.syntax.lex.Lexer;
import dev.fencing.sql.syntax.lex.Scanner;
import dev.fencing.sql.syntax.script.DialectFit;
import dev.fencing.sql.syntax.script.RowChunks;
import dev.fencing.sql.syntax.script.ScriptStatement;
import dev.fencing.sql.syntax.script.ScriptStatements;
import dev.fencing.sql.syntax.script.Split;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.Writes;
import dev.fencing.sql.writes.parse.WriteFinder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds the writes that another possible database would run, and that the chosen reading misses or sees with other
 * code. On MySQL, for example, {@code # AND writer_epoch < ?} is a comment. Each becomes a write that cannot be parsed.
 *
 * <p>Only the parts with ambiguous syntax are split again, and only the statements that then differ are parsed. A
 * database that would reject such a part cannot be the one that runs it.
 */
final class OtherReadings {

    /** A write as one reading sees it. */
    private record Seen(int start, String code) {}

    private final SqlText text;
    private final Reading reading;
    private final Split split;
    private final Set<Seen> seen = new HashSet<>();
    private final BitSet parsed = new BitSet();
    private final Map<Integer, List<Write>> writes = new HashMap<>();
    private List<ScriptStatement> statements;

    OtherReadings(SqlText text, Reading reading, Split split) {
        this.text = text;
        this.reading = reading;
        this.split = split;
        this.statements = split.statements();
        if (split.ambiguous().isEmpty()) {
            return;
        }
        reading.others().forEach(other -> compare(reading.on(other), DialectFit.REJECTED));
        if (split.fit() != DialectFit.GOOD && reading.basis() != Reading.Basis.UNKNOWN) {
            // The text looks misread. An earlier script or the server's settings may have changed the escapes.
            compare(reading.withBackslashEscapes(!reading.backslashEscapes()), split.fit());
            if (reading.basis() != Reading.Basis.OPTION) {
                DialectChooser.POSSIBLE.stream()
                        .filter(other -> !reading.others().contains(other))
                        .forEach(other -> compare(reading.on(other), split.fit()));
            }
        }
    }

    /** Returns the statements of the chosen reading, or those of another if it sees only comments. */
    List<ScriptStatement> statements() {
        return statements;
    }

    /** Returns the further writes in a statement, and in the comments after it. */
    List<Write> writesAt(int statement) {
        return writes.getOrDefault(statement, List.of());
    }

    /** Adds the writes of another reading, if the text suits that reading better than {@code tooBad}. */
    private void compare(Reading other, DialectFit tooBad) {
        if (other.equals(reading) || (Scanner.hasSlashComments(other) && !mayDifferOnH2())) {
            return;
        }
        Split again = ScriptStatements.attempt(text, other, this::nextStart);
        if (again.fit().compareTo(tooBad) >= 0) {
            return;
        }
        if (statements.isEmpty()) {
            statements = again.statements();
            return;
        }
        for (ScriptStatement statement : again.statements()) {
            if (differs(statement.tokens(), other)) {
                forEachWrite(statement, other, write -> add(write, statement.tokens()));
            }
        }
    }

    private static void forEachWrite(ScriptStatement statement, Reading in, Consumer<Write> action) {
        RowChunks.forEach(
                statement, in, chunk -> WriteFinder.parse(chunk, in).writes().forEach(action));
    }

    /** Where both readings start a statement, they agree up to the next ambiguous syntax. */
    private int nextStart(int start) {
        if (statements.isEmpty() || range(statementAt(start)).start() != start) {
            return start;
        }
        int ambiguous = split.ambiguous().nextSetBit(start);
        return ambiguous < 0 ? text.length() : range(statementAt(ambiguous)).start();
    }

    /** Where PostgreSQL is tried as well, H2 adds only its own comments. */
    private boolean mayDifferOnH2() {
        return reading.others().size() == 1
                || split.ambiguous().stream().anyMatch(at -> text.text().startsWith("//", at));
    }

    private boolean differs(Tokens theirs, Reading other) {
        Tokens ours = range(statementAt(theirs.start()));
        int end = Math.max(theirs.end(), range(statementAt(theirs.end() - 1)).end());
        if (ours.start() == theirs.start()
                && split.ambiguous().get(theirs.start(), end).isEmpty()) {
            return false;
        }
        if (ours.start() != theirs.start() || ours.end() != theirs.end()) {
            return true;
        }
        Scanner one = new Scanner(text.text(), ours.start(), ours.end(), Lexer.dialectOf(ours, reading));
        Scanner two = new Scanner(text.text(), ours.start(), ours.end(), Lexer.dialectOf(theirs, other));
        while (one.next()) {
            if (!two.next() || one.start != two.start || one.end != two.end) {
                return true;
            }
        }
        return false;
    }

    private void add(Write write, Tokens statement) {
        int last = statementAt(statement.end() - 1);
        for (int i = parsed.nextClearBit(statementAt(statement.start())); i <= last; i = parsed.nextClearBit(i)) {
            parsed.set(i);
            forEachWrite(statements.get(i), reading, own -> seen.add(seen(own)));
        }
        if (seen.add(seen(write))) {
            int index = statementAt(write.at().text().equals(text) ? write.at().start() : statement.start());
            writes.computeIfAbsent(index, key -> new ArrayList<>())
                    .add(write instanceof Write.ToTable toTable ? unreadable(toTable) : write);
        }
    }

    private static Seen seen(Write write) {
        Tokens at = write.at();
        // Whatever its values are, a plain INSERT changes no existing row.
        boolean onlyInserts = Writes.onlyInserts(write);
        StringBuilder code = new StringBuilder();
        if (write instanceof Write.ToTable && !onlyInserts) {
            // Dialects divide operators and names differently, so only the bounds of strings are marked.
            for (Token token : at.list()) {
                String written = at.text().text().substring(token.start(), token.end());
                code.append(written.replace(" ", ""))
                        .append(token.kind() == TokenKind.STRING || written.startsWith("\"") ? " " : "");
            }
        }
        return new Seen(ParsedScript.start(at), code.toString());
    }

    private static Write unreadable(Write.ToTable write) {
        Target target = write.target();
        Target shortened = new Target(target.name(), target.alias(), ends(target.written()));
        return new Write.Unreadable(ends(write.at()), write.writeScope(), shortened, SyntaxFault.DEPENDS_ON_DIALECT);
    }

    /** Keeps the range, but not the tokens in between, of which a dump has too many. */
    private static Tokens ends(Tokens tokens) {
        return new Tokens(
                tokens.text(),
                tokens.size() < 2 ? List.copyOf(tokens.list()) : List.of(tokens.get(0), tokens.get(tokens.size() - 1)));
    }

    private Tokens range(int statement) {
        return statements.get(statement).tokens();
    }

    /** Returns the last statement that starts at or before an offset, or else the first. */
    private int statementAt(int offset) {
        return Math.max(
                0, SortedLists.lowerBound(statements, each -> each.tokens().start(), offset + 1) - 1);
    }
}
