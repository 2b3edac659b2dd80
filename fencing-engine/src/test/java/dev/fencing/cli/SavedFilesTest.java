package dev.fencing.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file gives the same findings however it is saved, or a message that names its encoding. */
@Tag("slow")
final class SavedFilesTest extends InFolder {

    private static final String CHECK = "check --tables bestände --dialect postgresql";
    private static final String DECLARATION = "<?xml version='1.0' encoding='UTF-8'?>\n";

    private static final Map<String, String> FILES = Map.of(
            "Stock.java",
            "class Stock {\n  void clear(java.sql.Statement s) throws Exception { s.execute(\"DELETE FROM bestände\"); }\n}\n",
            "V1__clear.sql",
            "-- Größen\nDELETE FROM bestände;\n",
            "changelog.xml",
            DECLARATION
                    + "<databaseChangeLog><changeSet id='1' author='a'><delete tableName='bestände'/></changeSet></databaseChangeLog>\n",
            "changelog.yaml",
            "databaseChangeLog:\n- changeSet: {id: 1, author: a, changes: [delete: {tableName: bestände}]}\n",
            "Mapper.xml",
            DECLARATION + "<mapper namespace='M'><delete id='clear'>DELETE FROM bestände</delete></mapper>\n",
            "queries.properties",
            "# Größen\nclear=DELETE FROM bestände\n");

    @ParameterizedTest
    @CsvSource({
        "UTF-8, false, '\r\n'",
        "UTF-8, true, '\n'",
        "UTF-16LE, true, '\r\n'",
        "UTF-16BE, true, '\n'",
        "UTF-32LE, true, '\r\n'"
    })
    void aByteOrderMarkDecides(Charset encoding, boolean hasMark, String lineEnd) throws IOException {
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            write("r/" + file.getKey(), file.getValue());
        }
        List<String> clean = errors(run(1, CHECK));
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            write(
                    "r/" + file.getKey(),
                    (hasMark ? "\uFEFF" : "") + file.getValue().replace("\n", lineEnd),
                    encoding);
        }

        assertThat(errors(run(1, CHECK))).isEqualTo(clean).hasSameSizeAs(FILES.keySet());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Stock.java",
                "V1__clear.sql",
                "changelog.xml",
                "changelog.yaml",
                "Mapper.xml",
                "queries.properties"
            })
    void anotherEncodingIsNamedOrConfigured(String name) throws IOException {
        for (Charset encoding : List.of(ISO_8859_1, UTF_16LE)) {
            write("r/other.sql", "SELECT 1;");
            String text = FILES.getOrDefault(name, "");
            write("r/" + name, text, encoding);
            assertThat(run(0, CHECK + " --fail-on never")).as("in %s", encoding).contains(name, "UTF-8", "encoding");

            Files.delete(folder.resolve("r/other.sql"));
            write("r/" + name, text.replace(DECLARATION, "\n"), encoding);
            assertThat(errors(run(1, CHECK + " --encoding " + encoding)))
                    .singleElement()
                    .asString()
                    .contains(name + ":2:", "bestände");
        }
    }

    @Test
    void anXmlFileMayDeclareItsEncoding() throws IOException {
        String mapper = FILES.getOrDefault("Mapper.xml", "");
        write("r/Mapper.xml", mapper.replace("UTF-8", "windows-1252"), ISO_8859_1);
        write("r/Other.xml", mapper.replace("UTF-8", "utf-16"));
        write("r/unrelated.xml", "<?xml version='1.0' encoding='ANSI'?><a/>");

        assertThat(run(1, CHECK))
                .contains("Mapper.xml:2:", "DELETE from bestände", "Other.xml:1:1", "its encoding is not UTF-16")
                .doesNotContain("unrelated.xml");
    }

    @Test
    void anAllowanceMayHaveNoBreakSpaces() throws IOException {
        write(
                "r/a.sql",
                "-- fencing:allow bestände because no worker runs".replace(' ', '\u00A0') + "\nDELETE FROM bestände;");

        assertThat(run(0, CHECK)).contains("1 allowed");
    }

    @Test
    void bytesThatCannotHideAWriteAreHarmless() throws IOException {
        write("r/queries.properties", "# Größen\nadd=INSERT INTO city VALUES ('Köln')\n", ISO_8859_1);
        write("r/V1__fill.sql", "INSERT INTO city VALUES ('K\uFFFDln');");

        run(0, CHECK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"application.yml", "flyway.conf"})
    void misreadSettingsAreNamed(String name) throws IOException {
        write("r/" + name, "flyway.placeholders.target: bestände\n", ISO_8859_1);
        write("r/V1__clear.sql", "DELETE FROM ${target};");

        assertThat(run(0, CHECK)).contains(name, "not UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.sql.init.mode=always", "", "spring.sql.init.data-locations=classpath:data.sql"})
    void anInitScriptHasTheEncodingOfItsSetting(String other) throws IOException {
        write("r/application.properties", "spring.sql.init.encoding=windows-1252\n" + other);
        write("r/data.sql", "DELETE FROM bestände;", ISO_8859_1);

        assertThat(errors(run(1, CHECK))).singleElement().asString().contains("DELETE from bestände");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Ärzte", "İşlem", "ΟΔΟΣ", "Заказы", "ลูกค้า", "straße"})
    void aNameOutsideAsciiGetsTheSameFindings(String table) throws IOException {
        write("r/V1__create.sql", "CREATE TABLE " + table + " (writer_epoch BIGINT NOT NULL DEFAULT 0);");
        write("r/V2__allowed.sql", "-- fencing:allow " + table + " because no worker runs\nDELETE FROM " + table + ";");
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            write("r/" + file.getKey().replace("V1", "V3"), file.getValue().replace("bestände", table));
        }

        String printed = run(1, "check --dialect postgresql --tables " + table);

        assertThat(errors(printed)).hasSameSizeAs(FILES.keySet());
        assertThat(printed).contains("1 allowed").doesNotContain(": warning: ");
    }

    private static List<String> errors(String printed) {
        return printed.lines().filter(line -> line.contains(": error: ")).toList();
    }
}
