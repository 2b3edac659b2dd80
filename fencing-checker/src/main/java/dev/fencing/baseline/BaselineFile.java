package dev.fencing.baseline;

import dev.fencing.baseline.BaselineEntry.Owner;
import dev.fencing.sql.syntax.StatementDigest;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.io.JsonStringEncoder;

/** The format of {@code fencing-baseline.json}: one line for each entry, in an order that lets git merge them. */
public final class BaselineFile {

    public static final String DEFAULT_NAME = "fencing-baseline.json";

    /**
     * Git reports a conflict if two branches change neighbouring lines, or add lines at the same place. So the entries
     * are spread over a fixed number of sections by a hash, with an empty line after each section, even an empty one.
     */
    private static final int SECTIONS = 32;

    private static final Pattern CONFLICT_MARKER = Pattern.compile("([<|=>])\\1{6,}(?: .*)?");

    private BaselineFile() {}

    /**
     * Loads a baseline.
     *
     * @param pruneCommand how the user prunes it
     * @throws BaselineException if the file is unreadable or malformed, or has a merge conflict
     */
    public static Baseline load(Path file, String pruneCommand) {
        return load(file, text -> {
            OptionalInt marker = firstMarker(text);
            if (marker.isPresent()) {
                throw new BaselineException("The baseline " + file + " has a merge conflict at line "
                        + (marker.getAsInt() + 1) + ". Resolve the other files, and then run " + pruneCommand
                        + ", which keeps what either side accepts. Do not create a new baseline, because that would"
                        + " also accept every new finding.");
            }
            return read(text);
        });
    }

    /** Loads a baseline. If it has a merge conflict, the result accepts what either side does. */
    public static Baseline loadMerged(Path file) {
        return load(
                file,
                text -> firstMarker(text).isEmpty()
                        ? read(text)
                        : read(side(text, '<')).or(read(side(text, '='))));
    }

    private static OptionalInt firstMarker(String text) {
        List<String> lines = text.lines().toList();
        return IntStream.range(0, lines.size())
                .filter(i -> CONFLICT_MARKER.matcher(lines.get(i)).matches())
                .findFirst();
    }

    /**
     * Keeps of each conflict the lines after one kind of marker. The others become empty, so that errors name the right
     * line.
     */
    private static String side(String text, char marker) {
        StringBuilder kept = new StringBuilder();
        char last = '>';
        for (String line : text.lines().toList()) {
            if (CONFLICT_MARKER.matcher(line).matches()) {
                last = line.charAt(0);
            } else if (last == marker || last == '>') {
                kept.append(line);
            }
            kept.append('\n');
        }
        return kept.toString();
    }

    private static Baseline load(Path file, Function<String, Baseline> parser) {
        String problem;
        try {
            return parser.apply(Files.readString(file));
        } catch (CharacterCodingException e) {
            problem = "it is not UTF-8 text";
        } catch (IOException e) {
            problem = Files.isDirectory(file)
                    ? "it is a folder"
                    : Files.isReadable(file) ? e.getMessage() : "access is denied";
        } catch (IllegalArgumentException malformed) {
            problem = malformed.getMessage();
        }
        throw new BaselineException("The baseline " + file + " cannot be read: " + problem
                + ". Restore the file, or delete it and create a new baseline.");
    }

    /**
     * Parses any version.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static Baseline read(String text) {
        return new Baseline(BaselineJson.entries(text));
    }

    public static String write(Baseline baseline) {
        Map<Integer, List<BaselineEntry>> sections =
                baseline.entries().stream().collect(Collectors.groupingBy(BaselineFile::section));
        StringBuilder text = new StringBuilder("{\"version\": " + BaselineEntry.CURRENT + ", \"findings\": [\n");
        int left = baseline.entries().size();
        for (int section = 0; section < SECTIONS; section++) {
            for (BaselineEntry entry : sections.getOrDefault(section, List.of())) {
                text.append(line(entry)).append(--left > 0 ? ",\n" : "\n");
            }
            text.append('\n');
        }
        return text.append("]}\n").toString();
    }

    /** The entries of a job stay together. */
    private static int section(BaselineEntry entry) {
        Owner owner = entry.owner();
        String hash = StatementDigest.of(
                        owner.isJob() ? Stream.of(owner.job()) : Stream.of(owner.writer(), entry.fingerprint()))
                .hash();
        return HexFormat.fromHexDigits(hash, 0, 2) % SECTIONS;
    }

    /** What a reviewer needs comes first, and a member that has its default value is left out. */
    private static String line(BaselineEntry entry) {
        Owner owner = entry.owner();
        return Stream.of(
                        entry.isLegacy() ? "\"version\": " + entry.version() : member("job", owner.job()),
                        member("table", entry.table()),
                        member("text", entry.text()),
                        entry.count() == 1 ? "" : "\"count\": " + entry.count(),
                        member("writer", owner.writer()),
                        owner.methods().isEmpty()
                                ? ""
                                : owner.methods().stream()
                                        .map(BaselineFile::quoted)
                                        .collect(Collectors.joining(", ", "\"methods\": [", "]")),
                        member("rule", entry.rule()),
                        member("path", entry.path()),
                        entry.isLegacy() || owner.source().equals(entry.path())
                                ? ""
                                : "\"source\": " + quoted(owner.source()),
                        member("fingerprint", entry.fingerprint()),
                        member("evidence", owner.evidence()))
                .filter(each -> !each.isEmpty())
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static String member(String name, String value) {
        return value.isEmpty() ? "" : quoted(name) + ": " + quoted(value);
    }

    private static String quoted(String text) {
        // A shortened text may end with half of a surrogate pair, which UTF-8 cannot encode.
        String whole = text.replaceAll("\\p{Cs}", "\uFFFD");
        return '"' + String.valueOf(JsonStringEncoder.getInstance().quoteAsCharArray(whole)) + '"';
    }
}
