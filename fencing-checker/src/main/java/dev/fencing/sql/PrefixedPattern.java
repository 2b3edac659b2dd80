package dev.fencing.sql;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A regular expression for searching whole files. {@link Matcher#find} tries its pattern at every character, while this
 * tries it only where a match can begin.
 */
public final class PrefixedPattern {

    private static final int LENGTH = 3;
    private static final int MASK = (1 << 15) - 1;
    private static final int BLOCK = 512;

    private final Pattern pattern;
    private final boolean[] mayBegin = new boolean[MASK + 1];

    /**
     * Compiles a pattern whose every match begins with one of the prefixes, in any case. Each has at least three ASCII
     * characters.
     */
    public PrefixedPattern(String regex, String... prefixes) {
        this.pattern = Pattern.compile(regex);
        for (String prefix : prefixes) {
            mayBegin[prefix.substring(0, LENGTH).chars().reduce(0, PrefixedPattern::roll)] = true;
        }
    }

    public boolean occursIn(String text) {
        return find(text, 0).isPresent();
    }

    /** Returns the first match that begins at or after a position. */
    public Optional<Matcher> find(String text, int from) {
        char[] block = new char[Math.min(BLOCK, text.length())];
        Matcher matcher = null;
        // The blocks overlap, so that each prefix is whole in one of them.
        for (int start = from; start <= text.length() - LENGTH; start += BLOCK - LENGTH + 1) {
            int size = Math.min(BLOCK, text.length() - start);
            text.getChars(start, start + size, block, 0);
            for (int at = nextPrefix(block, 0, size); at >= 0; at = nextPrefix(block, at + 1, size)) {
                if (matcher == null) {
                    matcher = pattern.matcher(text).useTransparentBounds(true).useAnchoringBounds(false);
                }
                if (matcher.region(start + at, text.length()).lookingAt()) {
                    return Optional.of(matcher);
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the first position in a range at which a prefix may begin, or -1. */
    private int nextPrefix(char[] block, int from, int to) {
        for (int at = from, hash = 0; at < to; at++) {
            hash = roll(hash, block[at]);
            if (mayBegin[hash] && at + 1 - LENGTH >= from) {
                return at + 1 - LENGTH;
            }
        }
        return -1;
    }

    /** Keeps five bits of each of the last three characters, which do not depend on a letter's case. */
    private static int roll(int hash, int next) {
        return ((hash << 5) | (next & 31)) & MASK;
    }
}
