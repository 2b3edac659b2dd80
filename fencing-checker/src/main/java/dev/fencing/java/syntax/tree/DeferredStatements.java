package dev.fencing.java.syntax.tree;

import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The statements of a method, parsed on first access. A search can rule most methods out by their text. A body that
 * declares a local or anonymous class is never deferred.
 */
public final class DeferredStatements extends AbstractList<Statement> {
    /** A test of a word that ends at an offset of the text. */
    public interface WordTest {
        boolean test(String word, int end);
    }

    private final String text;
    private final Supplier<List<Statement>> parser;
    private @Nullable List<Statement> statements;

    public DeferredStatements(String text, Supplier<List<Statement>> parser) {
        this.text = text;
        this.parser = parser;
    }

    /** Returns the statements of a block if they are deferred, whether or not they have been parsed since. */
    public static Optional<DeferredStatements> of(Statement.Block block) {
        return block.statements() instanceof DeferredStatements deferred ? Optional.of(deferred) : Optional.empty();
    }

    /** Returns the body with its braces: one line of ASCII without comments, escapes or spaces around parentheses. */
    public String text() {
        return text;
    }

    /** Tests the words in order, including those in literals, until one matches. */
    public boolean anyWord(WordTest test) {
        char[] chars = text.toCharArray();
        int start = 0;
        for (int at = 0; at < chars.length; at++) {
            char c = chars[at];
            if ((c < 'a' || c > 'z') && !Character.isJavaIdentifierPart(c)) {
                if (start < at && test.test(text.substring(start, at), at)) {
                    return true;
                }
                start = at + 1;
            }
        }
        return false;
    }

    @Override
    public Statement get(int index) {
        return parsed().get(index);
    }

    @Override
    public int size() {
        return parsed().size();
    }

    private List<Statement> parsed() {
        if (statements == null) {
            statements = parser.get();
        }
        return statements;
    }
}
