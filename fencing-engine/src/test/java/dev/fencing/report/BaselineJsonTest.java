package dev.fencing.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.baseline.Baseline;
import dev.fencing.baseline.BaselineEntry;
import dev.fencing.baseline.BaselineFile;
import java.io.IOException;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the JSON of a baseline, also as merges and formatters leave it. */
class BaselineJsonTest {

    @Property(tries = 200, seed = "1")
    void agreesWithJackson(@ForAll String text) throws IOException {
        Baseline baseline = new Baseline(List.of(new BaselineEntry("a\\\"/\t\n" + text, "R", "f", 3, text, 1)));

        JsonNode tree = new JsonMapper().readTree(BaselineFile.write(baseline));

        assertThat(tree.at("/findings/0/text").asString()).isEqualTo(text);
        assertThat(BaselineFile.read(tree.toString())).isEqualTo(baseline);
    }

    @Test
    void aCommaThatAMergeHasLostOrLeftDoesNotMatter() {
        String entry = "{\"job\": \"-\", \"fingerprint\": \"f\", \"path\": \"p\", \"rule\": \"R\"}";

        assertThat(BaselineFile.read("{\"version\": 3, \"findings\": [" + entry + entry + ",]}")
                        .size())
                .isEqualTo(2);
    }

    @Test
    void acceptsUnknownMembersInAnyOrder() {
        assertThat(BaselineFile.read("""
    {"findings": [{"why": [null, {"a": -1.5e3}], "fingerprint": "f", "path": "p", "rule": "R"}], "version": 1}
    """).entries()).containsExactly(new BaselineEntry("p", "R", "f", 1, "", 1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<<<<<<< HEAD",
                "[{\"count\": -1}]}",
                "[{\"count\": 99999999999}]}",
                "[]} x",
                "[{\"path\": \"\\x\"}]}",
                "[], \"findings\": []}",
                "{}}"
            })
    void errorsNameTheLine(String rest) {
        assertThatThrownBy(() -> BaselineFile.read("{\"version\": 2, \"findings\":\n" + rest))
                .hasMessageContaining("at line 2, column ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            /* old */ []} | Unexpected character ('/' (code 47)): maybe a (non-standard) comment?
            [NaN]}        | Non-standard token 'NaN'
            [+1]}         | JSON spec does not allow numbers to have plus signs
            [0x1]}        | Unexpected character ('x' (code 120))
            [\036]}       | is allowed between tokens
            [{"path": "a  | Unexpected end-of-input
            """)
    void errorsNameTheCauseAndNoSettingOfTheParser(String rest, String cause) {
        assertThatThrownBy(() -> BaselineFile.read("{\"version\": 2, \"findings\":\n" + rest))
                .hasMessageContaining(cause + " at line 2, column ");
    }
}
