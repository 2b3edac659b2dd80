package dev.fencing.sql;

import java.nio.CharBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Immutable text that has the search methods of {@link String} but may be stored outside the Java heap. The text of a
 * large file stays in its buffer, which slices and concatenations share; only {@link #substring} and {@link #toString}
 * copy it.
 *
 * <p>Released API: keep its name, package and public members.
 */
public final class Chars implements CharSequence {

    /** A slice shorter than this is copied, because the copy takes less memory than a view of the buffer. */
    private static final int SHORTEST_VIEW = 256;

    /** A search copies blocks of growing size, because most searches end after a few characters. */
    private static final int FIRST_BLOCK = 16;

    private static final int LONGEST_BLOCK = 4096;

    private final @Nullable String string;
    private final List<Piece> pieces;
    private final int length;

    /** Caches the whole text as a string, because parsers of formats other than SQL request it many times. */
    private volatile @Nullable String copied;

    /**
     * The piece that was accessed last, which is tried first. It needs no lock: pieces are immutable, so a data race
     * only costs another search.
     */
    private Piece recent = Piece.EMPTY;

    /**
     * The characters from {@code start} to {@code end} of the text. Character {@code i} is stored in {@code buffer} at
     * index {@code i + shift}.
     */
    private record Piece(CharBuffer buffer, int start, int end, int shift) {
        static final Piece EMPTY = new Piece(CharBuffer.allocate(0), 0, 0, 0);
    }

    private Chars(@Nullable String string, List<Piece> pieces, int length) {
        this.string = string;
        this.pieces = pieces;
        this.length = length;
    }

    /** Returns the text as {@code Chars}. A {@link CharBuffer} is not copied and must not change afterwards. */
    public static Chars of(CharSequence text) {
        if (text instanceof Chars chars) {
            return chars;
        }
        return text instanceof CharBuffer buffer
                ? new Chars(null, List.of(new Piece(buffer, 0, buffer.length(), buffer.position())), buffer.length())
                : new Chars(text.toString(), List.of(), text.length());
    }

    @Override
    public int length() {
        return length;
    }

    @Override
    public char charAt(int index) {
        return string != null ? string.charAt(index) : charInPieces(index);
    }

    private char charInPieces(int index) {
        Piece piece = recent;
        if (index < piece.start || index >= piece.end) {
            piece = pieces.get(pieceAt(Objects.checkIndex(index, length)));
            recent = piece;
        }
        return piece.buffer.get(index + piece.shift);
    }

    private int pieceAt(int index) {
        int low = 0;
        int high = pieces.size() - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (pieces.get(middle).end <= index) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    @Override
    public Chars subSequence(int from, int to) {
        if (string != null || to - from < SHORTEST_VIEW) {
            return of(substring(from, to));
        }
        Objects.checkFromToIndex(from, to, length);
        List<Piece> part = new ArrayList<>();
        for (Piece piece : pieces.subList(pieceAt(from), pieceAt(to - 1) + 1)) {
            part.add(new Piece(
                    piece.buffer,
                    Math.max(piece.start, from) - from,
                    Math.min(piece.end, to) - from,
                    piece.shift + from));
        }
        return new Chars(null, part, to - from);
    }

    public String substring(int from, int to) {
        if (string != null) {
            return string.substring(from, to);
        }
        Objects.checkFromToIndex(from, to, length);
        char[] copy = new char[to - from];
        copy(from, to, copy);
        return new String(copy);
    }

    /** Copies a range to the start of an array, which a loop reads much faster than it calls {@link #charAt}. */
    void copy(int from, int to, char[] copy) {
        if (string != null) {
            string.getChars(from, to, copy, 0);
            return;
        }
        for (int at = from; at < to; ) {
            Piece piece = pieces.get(pieceAt(at));
            int count = Math.min(to, piece.end) - at;
            piece.buffer.get(at + piece.shift, copy, at - from, count);
            at += count;
        }
    }

    public int indexOf(char wanted) {
        return indexOf(wanted, 0);
    }

    public int indexOf(char wanted, int from) {
        return string != null ? string.indexOf(wanted, from) : indexOf(String.valueOf(wanted), from);
    }

    /** Returns the first position of a non-empty string at or after {@code from}, or -1. */
    public int indexOf(String wanted, int from) {
        if (string != null) {
            return string.indexOf(wanted, from);
        }
        char first = wanted.charAt(0);
        char[] block = new char[FIRST_BLOCK];
        for (int at = Math.max(0, from); at < length; ) {
            int count = Math.min(block.length, length - at);
            copy(at, at + count, block);
            for (int i = 0; i < count; i++) {
                if (block[i] == first && startsWith(wanted, at + i)) {
                    return at + i;
                }
            }
            at += count;
            if (block.length < LONGEST_BLOCK) {
                block = new char[2 * block.length];
            }
        }
        return -1;
    }

    public int lastIndexOf(char wanted, int from) {
        for (int i = Math.min(from, length - 1); i >= 0; i--) {
            if (charAt(i) == wanted) {
                return i;
            }
        }
        return -1;
    }

    /** For internal use: returns the position of the first line break from {@code from} on, or {@code limit}. */
    public int endOfLine(int from, int limit) {
        int i = from;
        while (i < limit && charAt(i) != '\n' && charAt(i) != '\r') {
            i++;
        }
        return i;
    }

    public boolean startsWith(String prefix, int at) {
        return string != null ? string.startsWith(prefix, at) : regionMatches(false, at, prefix, 0, prefix.length());
    }

    /** See {@link String#regionMatches(boolean, int, String, int, int)}. */
    public boolean regionMatches(boolean ignoreCase, int at, String other, int from, int count) {
        if (string != null) {
            return string.regionMatches(ignoreCase, at, other, from, count);
        }
        if (at < 0 || at > length - count) {
            return false;
        }
        for (int i = 0; i < count; i++) {
            char mine = charAt(at + i);
            char theirs = other.charAt(from + i);
            if (mine != theirs && !(ignoreCase && folded(mine) == folded(theirs))) {
                return false;
            }
        }
        return true;
    }

    private static char folded(char c) {
        return Character.toLowerCase(Character.toUpperCase(c));
    }

    @Override
    public String toString() {
        String whole = string != null ? string : copied;
        if (whole == null) {
            whole = substring(0, length);
            copied = whole;
        }
        return whole;
    }

    public boolean isBlank() {
        return chars().allMatch(Character::isWhitespace);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Chars text && length == text.length && CharSequence.compare(this, text) == 0;
    }

    @Override
    public int hashCode() {
        return chars().limit(SHORTEST_VIEW).reduce(length, (hash, c) -> 31 * hash + c);
    }

    /** Concatenates texts, copying strings and sharing buffers. */
    static final class Builder {

        /**
         * Pending text longer than this becomes a piece of its own. Collecting all text in one growing array and then
         * copying it would take three times the memory of the text.
         */
        private static final int LONGEST_PENDING = 1 << 20;

        private final List<Piece> pieces = new ArrayList<>();
        private final StringBuilder pending = new StringBuilder();
        private int length;

        int length() {
            return length;
        }

        void append(Chars text) {
            if (text.string != null) {
                pending.append(text.string);
            } else {
                flush();
                for (Piece piece : text.pieces) {
                    pieces.add(new Piece(piece.buffer, piece.start + length, piece.end + length, piece.shift - length));
                }
            }
            length += text.length;
            if (pending.length() > LONGEST_PENDING) {
                flush();
            }
        }

        private void flush() {
            if (!pending.isEmpty()) {
                int start = length - pending.length();
                pieces.add(new Piece(CharBuffer.wrap(pending.toString()), start, length, -start));
                pending.setLength(0);
            }
        }

        Chars build() {
            if (pieces.isEmpty()) {
                return of(pending);
            }
            flush();
            return new Chars(null, List.copyOf(pieces), length);
        }
    }
}
