package dev.fencing.input.config;

import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Region;
import dev.fencing.input.format.DocumentNode;
import dev.fencing.input.format.PropertiesFile;
import dev.fencing.input.format.TextFile;
import dev.fencing.input.format.YamlFile;
import dev.fencing.java.values.strings.BootValues;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.xml.SyntaxException;
import dev.fencing.sqlrules.check.UnreadPart;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.toml.TomlMapper;

/**
 * Parses a properties, YAML or TOML file into maps from dotted keys, such as {@code spring.flyway.locations}, to
 * values. There is one map for each document in the file. Lists become comma-separated values.
 */
final class ConfigFile {

    /** The other groups of settings that the checks read. */
    private static final Pattern READ_SETTINGS =
            Pattern.compile("\\b(?:fencing|jpa|hibernate|datasource|sql|import)\\b");

    private final TextFile file;
    private final InputLedger ledger;
    private final List<Map<String, Setting>> documents = new ArrayList<>();

    private ConfigFile(TextFile file, InputLedger ledger) {
        this.file = file;
        this.ledger = ledger;
    }

    static List<Map<String, Setting>> read(
            TextFile file, String format, InputLedger ledger, Consumer<String> unreadable, Consumer<String> warnings) {
        ConfigFile reader = new ConfigFile(file, ledger);
        try {
            switch (format) {
                case "yml", "yaml" ->
                    YamlFile.read(file.text(), false).forEach(root -> reader.yaml(reader.newDocument(), "", root));
                case "toml" -> reader.toml(new TomlMapper().readTree(file.text()));
                default -> reader.properties();
            }
        } catch (SyntaxException e) {
            unreadable.accept(reader.recordSyntaxError(e.offset(), warnings));
        } catch (JacksonException e) {
            unreadable.accept(reader.recordSyntaxError(
                    e.getLocation() == null ? 0 : (int) e.getLocation().getCharOffset(), warnings));
        }
        return reader.documents;
    }

    /**
     * Reports the file if its settings may matter, and returns the place of the error as {@code path:line}. The
     * parser's message is left out, because it may quote a password.
     */
    private String recordSyntaxError(int offset, Consumer<String> warnings) {
        int at = Math.max(0, Math.min(offset, file.text().length()));
        boolean migrations = Stream.of("flyway", "liquibase")
                .anyMatch(tool -> file.text().contains(tool) || file.name().contains(tool));
        if (migrations || READ_SETTINGS.matcher(file.text()).find()) {
            ledger.unread(Region.line(file, at, "#")
                    .unread(
                            UnreadPart.Kind.EXECUTED,
                            "",
                            "This file configures " + (migrations ? "migrations" : "the database")
                                    + " and cannot be parsed.",
                            "Correct the syntax."));
        } else {
            warnings.accept("The settings in " + file.path() + " are not read, because it cannot be parsed at line "
                    + file.line(at) + ".");
        }
        return file.path() + ":" + file.line(at);
    }

    private void properties() {
        int start = 0;
        for (String text : BootValues.DOCUMENT_SEPARATOR.split(file.text(), -1)) {
            Map<String, Setting> document = newDocument();
            for (Map.Entry<String, SqlText> entry : PropertiesFile.entries(text)) {
                put(
                        document,
                        entry.getKey(),
                        entry.getValue().text(),
                        start + entry.getValue().sourceOffset(0));
            }
            start += text.length();
        }
    }

    private void yaml(Map<String, Setting> document, String prefix, DocumentNode node) {
        node.attributes().forEach((key, value) -> put(document, prefix + key, value.text(), value.sourceOffset(0)));
        for (DocumentNode child : node.children()) {
            child.children("")
                    .forEach(item -> put(
                            document, prefix + child.name() + "[0]", item.text().text(), child.start()));
            yaml(document, prefix + child.name() + ".", child);
        }
    }

    private void toml(JsonNode root) {
        Map<String, Setting> document = newDocument();
        root.properties().forEach(entry -> toml(document, entry.getKey(), entry.getValue()));
        root.path("environments").forEach(environment -> {
            Map<String, Setting> own = newDocument();
            toml(own, "flyway", environment.path("flyway"));
            // The settings of a connection stand in the environment itself.
            toml(own, "flyway.initSql", environment.path("initSql"));
        });
    }

    private void toml(Map<String, Setting> document, String key, JsonNode node) {
        if (node.isArray()) {
            node.forEach(item -> toml(document, key + "[0]", item));
        } else if (node.isValueNode()) {
            put(document, key, node.asString(), Math.max(0, file.text().indexOf(node.asString())));
        } else {
            node.properties().forEach(entry -> toml(document, key + "." + entry.getKey(), entry.getValue()));
        }
    }

    private void put(Map<String, Setting> document, String key, String value, int at) {
        Setting setting = new Setting(
                ledger.project().filter(file.file(), SqlText.of(value)).text(), Region.line(file, at, "#"), false);
        String list = key.replaceFirst("\\[\\d+]$", "");
        if (list.equals(key)) {
            document.put(key.replaceAll("\\.?\\[([^]]*)]", ".$1"), setting);
        } else {
            document.merge(list, setting, (first, next) -> first.withValue(first.value() + "," + next.value()));
        }
    }

    private Map<String, Setting> newDocument() {
        Map<String, Setting> document = new HashMap<>();
        documents.add(document);
        return document;
    }
}
