package dev.fencing.sql;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * SQL text with a mapping from each character to its source position.
 *
 * <p>A part computed at run time is a <em>hole</em>, represented by one {@link #HOLE} character. All offsets are in
 * UTF-16 units from 0. Immutable.
 *
 * <p>A part that is {@linkplain #fillIn filled in} from a setting may be a secret. Whatever quotes SQL for people uses
 * {@link #withPlaceholders}.
 */
public final class SqlText {

    /**
     * The character that stands for text computed at run time. If the input itself contains this character, it is
     * replaced by U+FFFD.
     */
    public static final char HOLE = '\uE000';

    private final String text;
    private final int[] starts;
    private final int[] sources;
    private final boolean[] linear;
    private final FilledParts filled;

    private SqlText(String text, int[] starts, int[] sources, boolean[] linear, FilledParts filled) {
        this.text = text;
        this.starts = starts;
        this.sources = sources;
        this.linear = linear;
        this.filled = filled;
    }

    /** Wraps a whole file, so text offsets equal source offsets. */
    public static SqlText of(String text) {
        int hole = text.indexOf(HOLE);
        if (hole < 0 && !text.isEmpty()) {
            return new SqlText(text, new int[] {0}, new int[] {0}, new boolean[] {true}, FilledParts.NONE);
        }
        Builder cleaned = new Builder();
        int from = 0;
        while (hole >= 0) {
            cleaned.add(text.substring(from, hole), from, true).append(String.valueOf(HOLE), hole);
            from = hole + 1;
            hole = text.indexOf(HOLE, from);
        }
        return cleaned.add(text.substring(from, text.length()), from, true).build();
    }

    public static Builder builder() {
        return new Builder();
    }

    /** Joins two texts. Each character keeps its position in the source. */
    public static SqlText concat(SqlText first, SqlText second) {
        return builder().append(first).append(second).build();
    }

    public String text() {
        return text;
    }

    public int length() {
        return text.length();
    }

    public boolean hasHoles() {
        return text.indexOf(HOLE) >= 0;
    }

    /** Converts an offset in this text to the offset in the source file. {@code offset} may equal the text's length. */
    public int sourceOffset(int offset) {
        if (starts.length == 0) {
            return 0;
        }
        int segment = segmentAt(offset);
        return linear[segment] ? sources[segment] + (offset - starts[segment]) : sources[segment];
    }

    /** Returns whether the characters of the range appear in the source file unchanged and in one piece. */
    public boolean isVerbatim(int from, int to) {
        for (int at = from; at < to; at++) {
            int segment = segmentAt(at);
            if (starts.length == 0 || !linear[segment] || sourceOffset(at) != sourceOffset(from) + (at - from)) {
                return false;
            }
        }
        return true;
    }

    /** Returns two numbers for each segment: where it starts, inverted unless it is verbatim, and its source offset. */
    List<Integer> segments() {
        List<Integer> segments = new ArrayList<>(2 * starts.length);
        for (int i = 0; i < starts.length; i++) {
            segments.add(linear[i] ? starts[i] : ~starts[i]);
            segments.add(sources[i]);
        }
        return segments;
    }

    /** Returns a range of the text, keeping its source positions. */
    public SqlText slice(int from, int to) {
        return new Builder().addRange(this, from, to).build();
    }

    private int segmentAt(int offset) {
        int found = Arrays.binarySearch(starts, offset);
        return found >= 0 ? found : Math.max(0, -found - 2);
    }

    /** Replaces each match of the pattern. The new text gets the source position of the match. */
    public SqlText replace(Pattern wanted, String replacement) {
        return replace(wanted, match -> Optional.of(replacement));
    }

    /** Replaces each match for which the function returns a value. */
    public SqlText replace(Pattern wanted, Function<MatchResult, Optional<String>> replacement) {
        return replace(wanted, replacement, false);
    }

    /** Replaces each placeholder for which the function returns a value, and remembers how it is written. */
    public SqlText fillIn(Pattern placeholder, Function<MatchResult, Optional<String>> value) {
        return replace(placeholder, value, true);
    }

    private SqlText replace(Pattern wanted, Function<MatchResult, Optional<String>> replacement, boolean fillsIn) {
        Matcher match = wanted.matcher(text);
        Builder replaced = new Builder();
        int at = 0;
        while (match.find()) {
            Optional<String> other = replacement.apply(match);
            if (other.isPresent()) {
                int start = replaced.addRange(this, at, match.start()).length();
                replaced.appendAt(other.get(), sourceOffset(match.start()));
                if (fillsIn || filled.overlaps(match.start(), match.end())) {
                    replaced.filled.add(start, replaced.length(), shown(match.start(), match.end()));
                }
                at = match.end();
            }
        }
        return at == 0 ? this : replaced.append(slice(at, text.length())).build();
    }

    /** Returns this text, with whatever differs from {@code written} marked as filled in. */
    public SqlText writtenAs(String written) {
        return new SqlText(text, starts, sources, linear, FilledParts.between(text, written));
    }

    /** Whether a setting has supplied any part of a range. */
    public boolean hasFilledPart(int from, int to) {
        return filled.overlaps(from, to);
    }

    /** Returns the text as it is written, with its placeholders in the place of their values. */
    public SqlText withPlaceholders() {
        return mapFilledParts((value, placeholder) -> placeholder);
    }

    /** Returns a range as it is {@linkplain #withPlaceholders written}. */
    public String shown(int from, int to) {
        return hasFilledPart(from, to) ? slice(from, to).withPlaceholders().text : text.substring(from, to);
    }

    /** Replaces each filled part with the result of a function of its value and its placeholder. */
    public SqlText mapFilledParts(BinaryOperator<String> replacement) {
        Builder mapped = new Builder();
        int at = 0;
        for (FilledParts.Part part : filled.in(0, text.length())) {
            String other = replacement.apply(text.substring(part.start(), part.end()), part.placeholder());
            mapped.addRange(this, at, part.start()).appendWithHoles(other, sourceOffset(part.start()));
            at = part.end();
        }
        return at == 0 ? this : mapped.addRange(this, at, text.length()).build();
    }

    /**
     * Returns this text with positions in the source file of {@code outer}. This text must have been extracted from
     * {@code outer}, so that its own source offsets are offsets in {@code outer}.
     */
    public SqlText within(SqlText outer) {
        Builder placed = new Builder();
        for (int i = 0; i < starts.length; i++) {
            int end = i + 1 < starts.length ? starts[i + 1] : text.length();
            if (linear[i]) {
                placed.append(outer.slice(sources[i], sources[i] + (end - starts[i])));
            } else {
                int start = placed.length();
                placed.add(text.substring(starts[i], end), outer.sourceOffset(sources[i]), false);
                placed.filled.addAll(filled.in(starts[i], end), start - starts[i]);
            }
        }
        return placed.build();
    }

    @Override
    public String toString() {
        return text;
    }

    /** Builds text from pieces with different source positions. */
    public static final class Builder {

        private final StringBuilder text = new StringBuilder();
        private final FilledParts.Builder filled = new FilledParts.Builder();
        private int[] starts = new int[4];
        private int[] sources = new int[4];
        private boolean[] linear = new boolean[4];
        private int segments;

        private Builder() {}

        /** Appends text that appears unchanged in the source file, starting at the offset {@code source}. */
        public Builder append(String piece, int source) {
            return add(piece.replace(HOLE, '\uFFFD'), source, true);
        }

        /**
         * Appends text that is written differently in the source file, such as a decoded escape or the value of a
         * constant. Every character maps to the offset {@code source}.
         */
        public Builder appendAt(String piece, int source) {
            return add(piece.replace(HOLE, '\uFFFD'), source, false);
        }

        /** Appends text that stands for the character of {@code origin} at an offset, as a decoded escape does. */
        public Builder appendFor(String piece, SqlText origin, int offset) {
            int start = length();
            appendAt(piece, origin.sourceOffset(offset));
            origin.filled.in(offset, offset + 1).forEach(part -> filled.add(start, length(), part.placeholder()));
            return this;
        }

        /** As {@link #appendAt}, but keeps {@link #HOLE} characters as holes. */
        public Builder appendWithHoles(String piece, int source) {
            return add(piece, source, false);
        }

        /** Appends a {@link #HOLE}, which stands for text computed at run time, at the source offset {@code source}. */
        public Builder hole(int source) {
            return add(String.valueOf(HOLE), source, false);
        }

        /** Appends SQL text, keeping its source positions. */
        public Builder append(SqlText other) {
            return addRange(other, 0, other.length());
        }

        public int length() {
            return text.length();
        }

        private Builder add(String piece, int source, boolean isLinear) {
            if (!piece.isEmpty()) {
                beginSegment(text.length(), source, isLinear);
                text.append(piece);
            }
            return this;
        }

        private Builder addRange(SqlText other, int from, int to) {
            if (from >= to) {
                return this;
            }
            int first = other.segmentAt(from);
            beginSegment(text.length(), other.sourceOffset(from), other.linear[first]);
            for (int i = first + 1; i < other.starts.length && other.starts[i] < to; i++) {
                beginSegment(text.length() + (other.starts[i] - from), other.sources[i], other.linear[i]);
            }
            filled.addAll(other.filled.in(from, to), text.length() - from);
            text.append(other.text, from, to);
            return this;
        }

        /** Adds no segment if the last one continues at that source position. */
        private void beginSegment(int start, int source, boolean isLinear) {
            int last = segments - 1;
            if (isLinear && last >= 0 && linear[last] && sources[last] + start - starts[last] == source) {
                return;
            }
            if (segments == starts.length) {
                starts = Arrays.copyOf(starts, segments * 2);
                sources = Arrays.copyOf(sources, segments * 2);
                linear = Arrays.copyOf(linear, segments * 2);
            }
            starts[segments] = start;
            sources[segments] = source;
            linear[segments] = isLinear;
            segments++;
        }

        public SqlText build() {
            return new SqlText(
                    text.toString(),
                    Arrays.copyOf(starts, segments),
                    Arrays.copyOf(sources, segments),
                    Arrays.copyOf(linear, segments),
                    filled.build());
        }
    }
}
