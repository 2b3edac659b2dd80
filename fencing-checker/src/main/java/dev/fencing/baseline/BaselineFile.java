package dev.fencing.baseline;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The format of {@code fencing-baseline.json}: one object per entry, sorted so that diffs are readable. */
public final class BaselineFile {

    public static final String DEFAULT_NAME = "fencing-baseline.json";

    private BaselineFile() {}

    /**
     * Loads a baseline.
     *
     * @throws BaselineException if the file is unreadable or malformed
     */
    public static Baseline load(Path file) {
        String problem;
        try {
            return read(Files.readString(file));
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
     * Parses version 1 or 2.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static Baseline read(String text) {
        // The version decides how entries are read, and a JSON formatter may have sorted it after them.
        int version = fileVersion(new JsonReader(text));
        JsonReader json = new JsonReader(text);
        List<BaselineEntry> entries = new ArrayList<>();
        json.object(name -> {
            if (name.equals("findings")) {
                json.array(() -> entries.add(entry(json, version)));
            } else {
                json.skipValue();
            }
        });
        return new Baseline(entries);
    }

    public static String write(Baseline baseline) {
        return baseline.entries().stream()
                .map(BaselineFile::object)
                .collect(Collectors.joining(
                        ",", "{\n  \"version\" : " + BaselineEntry.CURRENT + ",\n  \"findings\" : [", " ]\n}\n"));
    }

    private static int fileVersion(JsonReader json) {
        Set<String> names = new HashSet<>();
        List<Integer> versions = new ArrayList<>();
        json.object(name -> {
            if (!names.add(name)) {
                throw json.error("duplicate name");
            }
            if (name.equals("version")) {
                versions.add(version(json));
            } else {
                json.skipValue();
            }
        });
        json.end();
        if (versions.isEmpty() || !names.contains("findings")) {
            throw json.error("expected \"version\" and \"findings\"");
        }
        return versions.get(0);
    }

    private static int version(JsonReader json) {
        int version = json.count();
        if (version < BaselineEntry.LEGACY || version > BaselineEntry.CURRENT) {
            throw json.error("unsupported version " + version + " (upgrade Fencing to read versions above 2)");
        }
        return version;
    }

    private static BaselineEntry entry(JsonReader json, int fileVersion) {
        Map<String, String> strings = new HashMap<>();
        Map<String, Integer> numbers = new HashMap<>();
        json.object(name -> {
            switch (name) {
                case "path", "rule", "fingerprint", "text" -> strings.put(name, json.string());
                case "count" -> numbers.put(name, json.count());
                case "version" -> numbers.put(name, version(json));
                default -> json.skipValue();
            }
        });
        UnaryOperator<String> required = name -> Optional.ofNullable(strings.get(name))
                .orElseThrow(() -> json.error("an entry has no \"" + name + "\""));
        return new BaselineEntry(
                required.apply("path"),
                required.apply("rule"),
                required.apply("fingerprint"),
                numbers.getOrDefault("count", 1),
                strings.getOrDefault("text", ""),
                numbers.getOrDefault("version", fileVersion));
    }

    private static String object(BaselineEntry entry) {
        List<String> members = new ArrayList<>(List.of(
                "\"path\" : " + quoted(entry.path()),
                "\"rule\" : " + quoted(entry.rule()),
                "\"fingerprint\" : " + quoted(entry.fingerprint()),
                "\"count\" : " + entry.count(),
                "\"text\" : " + quoted(entry.text())));
        // Entries that were not rewritten keep their version.
        if (entry.version() != BaselineEntry.CURRENT) {
            members.add("\"version\" : " + entry.version());
        }
        return " {\n    " + String.join(",\n    ", members) + "\n  }";
    }

    private static String quoted(String text) {
        return text.codePoints()
                .mapToObj(c -> switch (c) {
                    case '"', '\\' -> "\\" + (char) c;
                    case '\t' -> "\\t";
                    default ->
                        c < ' ' || Character.getType(c) == Character.SURROGATE
                                ? String.format("\\u%04X", c)
                                : Character.toString(c);
                })
                .collect(Collectors.joining("", "\"", "\""));
    }
}
