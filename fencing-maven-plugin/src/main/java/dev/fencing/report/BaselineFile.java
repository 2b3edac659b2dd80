package dev.fencing.report;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/** The form of {@code fencing-baseline.json}: one entry an object, sorted, so that a diff shows what was added. */
public final class BaselineFile {

    private static final int VERSION = BaselineEntry.CURRENT;
    private static final String ANEW = "; write it anew with fencing:baseline";

    private BaselineFile() {}

    public static String write(Baseline baseline) {
        ObjectNode root = mapper().createObjectNode();
        root.put("version", VERSION);
        ArrayNode findings = root.putArray("findings");
        for (BaselineEntry entry : baseline.entries()) {
            ObjectNode finding = findings.addObject()
                    .put("path", entry.path())
                    .put("rule", entry.rule())
                    .put("fingerprint", entry.fingerprint())
                    .put("count", entry.count())
                    .put("text", entry.text());
            // A module rewrites only its own entries of a shared file; those of the others keep their version.
            if (entry.version() != VERSION) {
                finding.put("version", entry.version());
            }
        }
        return root.toPrettyString() + "\n";
    }

    /**
     * Reads what {@link #write} wrote.
     *
     * @throws IllegalArgumentException with one sentence, if the text has another form
     */
    public static Baseline read(String text) {
        JsonNode root;
        try {
            root = mapper().readTree(text.startsWith("\uFEFF") ? text.substring(1) : text);
        } catch (StreamConstraintsException odd) {
            throw new IllegalArgumentException("it is nested deeper or longer than a baseline is" + ANEW, odd);
        } catch (JsonProcessingException notJson) {
            JsonLocation at = notJson.getLocation();
            String where = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
            throw new IllegalArgumentException("it is no JSON" + where + ANEW, notJson);
        }
        if (!root.has("version") || !root.path("findings").isArray()) {
            throw new IllegalArgumentException("it has no \"version\" and \"findings\"" + ANEW);
        }
        int version = version(root);
        List<BaselineEntry> entries = new ArrayList<>();
        for (JsonNode finding : root.get("findings")) {
            entries.add(new BaselineEntry(
                    text(finding, "path"),
                    text(finding, "rule"),
                    text(finding, "fingerprint"),
                    finding.path("count").asInt(1),
                    finding.path("text").asText(""),
                    finding.has("version") ? version(finding) : version));
        }
        return new Baseline(entries);
    }

    private static int version(JsonNode node) {
        int version = node.path("version").asInt();
        if (version < BaselineEntry.LEGACY || version > VERSION) {
            throw new IllegalArgumentException(
                    "its \"version\" is " + node.path("version")
                            + ", and this plugin reads versions 1 and 2; upgrade the plugin, or delete the file and run fencing:baseline");
        }
        return version;
    }

    private static String text(JsonNode finding, String field) {
        JsonNode value = finding.get(field);
        if (value == null || !value.isTextual()) {
            throw new IllegalArgumentException("an entry has no \"" + field + "\"" + ANEW);
        }
        return value.textValue();
    }

    private static ObjectMapper mapper() {
        return JsonMapper.builder()
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .build();
    }
}
