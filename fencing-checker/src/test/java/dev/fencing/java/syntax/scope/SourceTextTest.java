package dev.fencing.java.syntax.scope;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.java.syntax.tree.SourceFile;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SourceTextTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        public /* for the web */ interface A {}       | true
        public@Deprecated interface A {}              | true
        @X({"a", "b"}) @Y(a = 1) public class A {}    | true
        /* public */ interface A {}                   | false
        @X("public ") interface A {}                  | false
        @X(')') interface A { public void m(); }      | false
        int publicKey = new A() { public int a; }.a;  | false
        """)
    void aModifierCountsOnlyInTheHeader(String declaration, boolean isPublic) {
        SourceFile file = file(declaration);

        assertThat(SourceText.hasModifier(file, SourceText.all(file), "public")).isEqualTo(isPublic);
    }

    @Test
    void commentsAndLayoutAreDropped() {
        SourceFile file =
                file("return/* a */a . b ( \"x // \\\" y\", '\"', 1 / 2 ) // c\r; \"\"\"\n\" /* \"\"\" /* open");

        assertThat(SourceText.compact(file, SourceText.all(file)))
                .isEqualTo("return a.b(\"x // \\\" y\",'\"',1/2);\"\"\"\n\" /* \"\"\"");
        assertThat(SourceText.code(file, SourceText.all(file))).isEqualTo("return a.b(\",',1/2);\"");
    }

    private static SourceFile file(String text) {
        return new SourceFile("A.java", text, "", List.of(), List.of(), List.of());
    }
}
