package dev.fencing.baseline;

import dev.fencing.sql.syntax.StatementDigest;
import java.util.stream.Stream;

/** Computes the hashes in the entries of versions 3 and 4. */
public final class EntryHashes {

    private static final int LENGTH = 20;

    private EntryHashes() {}

    public static String of(String table, String code) {
        return shortened(StatementDigest.of(Stream.of(table, code)).hash());
    }

    public static String shortened(String hash) {
        return hash.substring(0, Math.min(hash.length(), LENGTH));
    }
}
