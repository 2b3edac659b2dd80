package dev.fencing.sql;

import dev.fencing.sql.lex.Scanner;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.stream.Stream;

/**
 * A hash of a statement's tokens, which stays the same if the statement is moved, reformatted or commented. It has a
 * fixed size however long the statement is. Baselines store values derived from it, so a change to the computation
 * needs a new baseline version.
 *
 * <p>Released API: keep its name, package and public members.
 *
 * @param hash 128 bits in hexadecimal
 * @param complete whether the whole statement is known before run time
 */
public record StatementDigest(String hash, boolean complete) {

    /** Returns the digest of the SQL in a range, in constant memory. */
    public static StatementDigest of(SqlText text, int from, int to, Dialect dialect) {
        MessageDigest digest = sha256();
        Scanner scanner = new Scanner(text.chars(), from, to, dialect);
        boolean complete = true;
        while (scanner.next()) {
            complete &= scanner.kind != TokenKind.HOLE;
            update(digest, text.chars(), scanner.start, scanner.end);
        }
        return new StatementDigest(hex(digest), complete);
    }

    /** Returns the digest of a sequence of tokens, which need not be SQL. */
    public static StatementDigest of(Stream<? extends CharSequence> tokens) {
        MessageDigest digest = sha256();
        tokens.forEachOrdered(token -> update(digest, token, 0, token.length()));
        return new StatementDigest(hex(digest), true);
    }

    /** Combines the digests of two alternative forms of one statement. */
    public StatementDigest and(StatementDigest other) {
        return new StatementDigest(of(Stream.of(hash, other.hash)).hash, complete && other.complete);
    }

    private static void update(MessageDigest digest, CharSequence text, int from, int to) {
        for (int i = from; i < to; i++) {
            char c = text.charAt(i);
            // Line endings depend on the checkout, so they must not affect the digest.
            if (c != '\r') {
                digest.update((byte) (c >> 8));
                digest.update((byte) c);
            }
        }
        // U+FFFF is not a character, so it can separate tokens.
        digest.update((byte) 0xff);
        digest.update((byte) 0xff);
    }

    private static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest(), 0, 16);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("Every Java platform has SHA-256", impossible);
        }
    }
}
