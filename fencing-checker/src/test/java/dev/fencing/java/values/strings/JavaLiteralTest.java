package dev.fencing.java.values.strings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.sql.SqlText;
import org.junit.jupiter.api.Test;

/** Tests that literals are decoded as javac decodes them, and that characters keep their source positions. */
final class JavaLiteralTest {

    private static JavaLiteral read(String source) {
        return JavaLiteral.at(source, source.indexOf('"')).orElseThrow();
    }

    /** Returns the source text at the position of the first character of {@code part}. */
    private static String from(String source, String part) {
        SqlText text = read(source).text();
        return source.substring(text.sourceOffset(text.text().indexOf(part)));
    }

    @Test
    void plainStringStartsAfterItsQuote() {
        String source = "x = \"UPDATE inventory\";";

        assertThat(read(source).text().text()).isEqualTo("UPDATE inventory");
        assertThat(from(source, "UPDATE")).startsWith("UPDATE inventory\";");
        assertThat(source.substring(read(source).end())).isEqualTo(";");
    }

    @Test
    void textAfterAnEscapeKeepsItsSourcePosition() {
        String source = "\"a\\tb \\\"Inventory\\\" \\u0053ET \\101\\n\"";

        assertThat(read(source).text().text()).isEqualTo("a\tb \"Inventory\" SET A\n");
        assertThat(from(source, "Inventory")).startsWith("Inventory\\\"");
        assertThat(from(source, "ET")).startsWith("ET \\101");
        assertThat(from(source, "S")).startsWith("\\u0053");
    }

    @Test
    void textBlockLosesItsCommonIndentation() {
        String source = """
                x = ""\"
                        UPDATE inventory  \s
                           SET quantity = 0 \\
                           WHERE sku = ?
                        ""\";""";

        assertThat(read(source).text().text()).isEqualTo("UPDATE inventory\n   SET quantity = 0    WHERE sku = ?\n");
        assertThat(from(source, "SET")).startsWith("SET quantity");
        assertThat(from(source, "WHERE")).startsWith("WHERE sku = ?\n");
    }

    @Test
    void closingQuotesCountTowardsTheIndentation() {
        assertThat(read("\"\"\"\n    DELETE\n      FROM a\n  \"\"\"").text().text())
                .isEqualTo("  DELETE\n    FROM a\n");
        assertThat(read("\"\"\"\r\n    DELETE\r\n    FROM a\"\"\"").text().text())
                .isEqualTo("DELETE\nFROM a");
    }

    @Test
    void foldedLiteralsKeepTheirSourcePositions() {
        String source = "f(\"DELETE \" /* all */ +\n  \"FROM inventory\")";
        SqlText text = JavaLiteral.joined(source, 2, "DELETE FROM inventory");

        assertThat(text.text()).isEqualTo("DELETE FROM inventory");
        assertThat(source.substring(text.sourceOffset(7))).startsWith("FROM inventory\")");
    }

    @Test
    void valueThatDiffersFromTheSourceMapsToTheStart() {
        SqlText text = JavaLiteral.joined("generated", 3, "DELETE FROM inventory");

        assertThat(text.text()).isEqualTo("DELETE FROM inventory");
        assertThat(text.sourceOffset(7)).isEqualTo(3);
    }

    @Test
    void unterminatedLiteralIsRejected() {
        assertThat(JavaLiteral.at("\"DELETE FROM", 0)).isEmpty();
        assertThat(JavaLiteral.at("\"\"\"\nDELETE FROM", 0)).isEmpty();
        assertThat(JavaLiteral.at("x", 0)).isEmpty();
    }

    @Test
    void loneSurrogateIsKept() {
        assertThat(read("\"\\uD800 DELETE\"").text().text()).isEqualTo("\uD800 DELETE");
    }
}
