package dev.fencing.sql.syntax;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.syntax.lex.Scanner;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A hash of a statement's tokens, which stays the same if the statement is moved, reformatted or commented. It has a
 * fixed size however long the statement is. Baselines store values derived from it, so a change to the computation
 * needs a new baseline version.
 *
 * @param hash 128 bits in hexadecimal
 * @param complete whether the whole statement is known before run time
 * @param text the beginning of the SQL on one line, with its placeholders, for people to read; {@link #equals} ignores
 *     it
 * @param holes the source offsets of the parts that are computed at run time; {@link #equals} ignores them
 * @param whole all of the SQL, if it is a string that a program runs; {@link #equals} ignores it
 * @param earlierHashes the other hashes that it may have in stored baselines; {@link #equals} ignores them
 */
public record StatementDigest(
        String hash,
        boolean complete,
        String text,
        List<Integer> holes,
        Optional<SqlText> whole,
        List<String> earlierHashes) {

    private static final int LONGEST_TEXT = 200;

    /** A digest takes an array much faster than single bytes, but one token of a dump can be very long. */
    private static final int CHARS_PER_BLOCK = 512;

    public StatementDigest {
        holes = List.copyOf(holes);
        earlierHashes = List.copyOf(earlierHashes);
    }

    /** Creates a digest that has no other hash in any baseline. */
    public StatementDigest(String hash, boolean complete, String text, List<Integer> holes, Optional<SqlText> whole) {
        this(hash, complete, text, holes, whole, List.of());
    }

    /** Creates a digest that keeps only the beginning of its SQL. */
    public StatementDigest(String hash, boolean complete, String text, List<Integer> holes) {
        this(hash, complete, text, holes, Optional.empty());
    }

    /** Creates a digest that has no text. */
    public StatementDigest(String hash, boolean complete) {
        this(hash, complete, "", List.of());
    }

    /** Returns the digest of the SQL in a range. */
    public static StatementDigest of(SqlText text, int from, int to, Dialect dialect) {
        MessageDigest digest = sha256();
        Scanner scanner = new Scanner(text.text(), from, to, dialect);
        boolean complete = true;
        StringBuilder shown = new StringBuilder();
        List<Integer> holes = new ArrayList<>();
        for (int last = from; scanner.next(); last = scanner.end) {
            complete &= scanner.kind != TokenKind.HOLE;
            update(digest, text.text(), scanner.start, scanner.end);
            if (scanner.start > last && !shown.isEmpty() && shown.length() < LONGEST_TEXT) {
                shown.append(' ');
            }
            for (int at = scanner.start; at < scanner.end; at++) {
                char c = text.text().charAt(at);
                // A hole inside a quoted string is no token of its own.
                if (c == SqlText.HOLE) {
                    holes.add(text.sourceOffset(at));
                }
                if (shown.length() < LONGEST_TEXT && c != '\r') {
                    shown.append(c == SqlText.HOLE ? '…' : c);
                }
            }
        }
        if (text.hasFilledPart(from, to)) {
            SqlText written = text.slice(from, to).withPlaceholders();
            return new StatementDigest(hex(digest), complete, of(written, 0, written.length(), dialect).text, holes);
        }
        return new StatementDigest(hex(digest), complete, shown.toString(), holes);
    }

    /** Returns the digest of a sequence of tokens, which need not be SQL. */
    public static StatementDigest of(Stream<? extends CharSequence> tokens) {
        MessageDigest digest = sha256();
        tokens.forEachOrdered(token -> update(digest, token, 0, token.length()));
        return new StatementDigest(hex(digest), true);
    }

    /** Combines the digests of two alternative forms of one statement. */
    public StatementDigest and(StatementDigest other) {
        return new StatementDigest(
                of(Stream.of(hash, other.hash)).hash,
                complete && other.complete,
                text.length() < other.text.length() ? other.text : text,
                Stream.concat(holes.stream(), other.holes.stream()).distinct().toList(),
                Optional.empty(),
                earlierHashes.isEmpty() && other.earlierHashes.isEmpty()
                        ? List.of()
                        : List.of(of(Stream.of(earlierHash(), other.earlierHash())).hash));
    }

    private String earlierHash() {
        return earlierHashes.isEmpty() ? hash : earlierHashes.get(0);
    }

    /** Returns a copy for SQL that only stands in for what a library generates. */
    public StatementDigest withoutText() {
        return new StatementDigest(hash, complete);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StatementDigest that && hash.equals(that.hash) && complete == that.complete;
    }

    @Override
    public int hashCode() {
        return hash.hashCode();
    }

    @Override
    public String toString() {
        return hash;
    }

    private static void update(MessageDigest digest, CharSequence text, int from, int to) {
        byte[] block = new byte[2 * Math.min(to - from + 1, CHARS_PER_BLOCK)];
        int used = 0;
        for (int i = from; i <= to; i++) {
            // U+FFFF is not a character, so it can separate tokens.
            char c = i < to ? text.charAt(i) : Character.MAX_VALUE;
            // Line endings depend on the checkout, so they must not affect the digest.
            if (c != '\r') {
                block[used++] = (byte) (c >> 8);
                block[used++] = (byte) c;
            }
            if (used == block.length || i == to) {
                digest.update(block, 0, used);
                used = 0;
            }
        }
    }

    private static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest(), 0, 16);
    }

    /** Returns a new SHA-256 digest. */
    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("Every Java platform has SHA-256", impossible);
        }
    }
}
