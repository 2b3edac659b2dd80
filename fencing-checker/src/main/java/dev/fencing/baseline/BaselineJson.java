package dev.fencing.baseline;

import dev.fencing.baseline.BaselineEntry.Owner;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/** Reads the entries of a baseline of any version from its JSON. */
final class BaselineJson {

    /** Matches a string, or in group 1 the end of an entry whose comma a merge in git has lost. */
    private static final Pattern LOST_COMMA = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|(})(?=\\s*+\\{)");

    /** The parts of Jackson's messages that name its own state and settings. */
    private static final Pattern PARSER_DETAILS = Pattern.compile(String.join(
            "|",
            " \\((?:start marker at|for \\w+ starting at) .*",
            " in VALUE_[A-Z_]++",
            ", from `[^`]*`",
            " \\((?:not recognized as one since|consider enabling) .*",
            ": (?:enable|[\\w ]+ require enabling) `.*"));

    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private final JsonParser json;

    private BaselineJson(JsonParser json) {
        this.json = json;
    }

    /** @throws IllegalArgumentException if the text is malformed */
    static List<BaselineEntry> entries(String text) {
        byte[] bytes = LOST_COMMA
                .matcher(text)
                .replaceAll(found -> found.group(1) == null ? "$0" : "},")
                .getBytes(StandardCharsets.UTF_8);
        // The version decides how entries are read, and a JSON formatter may have sorted it after them.
        try (JsonParser first = JSON.createParser(ObjectReadContext.empty(), bytes);
                JsonParser second = JSON.createParser(ObjectReadContext.empty(), bytes)) {
            return new BaselineJson(second).findings(new BaselineJson(first).fileVersion());
        } catch (JacksonException malformed) {
            TokenStreamLocation at = malformed.getLocation();
            throw new IllegalArgumentException(
                    PARSER_DETAILS.matcher(malformed.getOriginalMessage()).replaceFirst("")
                            + (at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr()),
                    malformed);
        }
    }

    private int fileVersion() {
        int version = 0;
        boolean hasFindings = false;
        json.nextToken();
        expect(JsonToken.START_OBJECT, "an object");
        while (nextMember()) {
            hasFindings |= json.currentName().equals("findings");
            if (json.currentName().equals("version")) {
                version = version();
            }
            json.skipChildren();
        }
        if (version == 0 || !hasFindings) {
            throw new StreamReadException(json, "expected \"version\" and \"findings\"");
        }
        if (json.nextToken() != null) {
            throw new StreamReadException(json, "expected the end of the file");
        }
        return version;
    }

    private List<BaselineEntry> findings(int fileVersion) {
        json.nextToken();
        while (nextMember() && !json.currentName().equals("findings")) {
            json.skipChildren();
        }
        expect(JsonToken.START_ARRAY, "a list");
        List<BaselineEntry> entries = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            entries.add(entry(fileVersion));
        }
        return entries;
    }

    private BaselineEntry entry(int fileVersion) {
        Map<String, String> strings = new HashMap<>();
        List<String> methods = List.of();
        int count = 1;
        int version = fileVersion;
        expect(JsonToken.START_OBJECT, "an object");
        while (nextMember()) {
            switch (json.currentName()) {
                case "path", "rule", "fingerprint", "text", "table", "job", "evidence", "writer", "source" ->
                    strings.put(json.currentName(), string());
                case "methods" -> methods = strings();
                case "count" -> count = count();
                case "version" -> version = version();
                default -> json.skipChildren();
            }
        }
        String path = required(strings, "path");
        boolean isLegacy = version < BaselineEntry.WITH_OWNERS;
        return new BaselineEntry(
                path,
                required(strings, "rule"),
                required(strings, "fingerprint"),
                count,
                strings.getOrDefault("text", ""),
                isLegacy ? version : BaselineEntry.CURRENT,
                strings.getOrDefault("table", ""),
                isLegacy
                        ? Owner.NONE
                        : new Owner(
                                required(strings, "job"),
                                strings.getOrDefault("evidence", ""),
                                strings.getOrDefault("writer", ""),
                                strings.getOrDefault("source", path),
                                methods));
    }

    private String required(Map<String, String> strings, String name) {
        if (!strings.containsKey(name)) {
            throw new StreamReadException(json, "an entry has no \"" + name + "\"");
        }
        return Objects.requireNonNull(strings.get(name));
    }

    private int version() {
        int version = count();
        if (version < 1 || version > BaselineEntry.CURRENT) {
            throw new StreamReadException(
                    json,
                    "unsupported version " + version + " (upgrade Fencing to read versions above "
                            + BaselineEntry.CURRENT + ")");
        }
        return version;
    }

    private int count() {
        if (!json.hasToken(JsonToken.VALUE_NUMBER_INT) || json.getIntValue() < 0) {
            throw new StreamReadException(json, "expected a whole number");
        }
        return json.getIntValue();
    }

    private List<String> strings() {
        expect(JsonToken.START_ARRAY, "a list");
        List<String> strings = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            strings.add(string());
        }
        return List.copyOf(strings);
    }

    private String string() {
        expect(JsonToken.VALUE_STRING, "a string");
        return json.getString();
    }

    /** Moves to the value of the object's next member. Returns false at the object's end. */
    private boolean nextMember() {
        return json.nextToken() == JsonToken.PROPERTY_NAME && json.nextToken() != null;
    }

    private void expect(JsonToken token, String name) {
        if (!json.hasToken(token)) {
            throw new StreamReadException(json, "expected " + name);
        }
    }
}
