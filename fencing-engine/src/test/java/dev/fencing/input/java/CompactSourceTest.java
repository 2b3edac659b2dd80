package dev.fencing.input.java;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParseResult;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.ast.CompilationUnit;
import dev.fencing.java.syntax.tree.SourceFile;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CompactSourceTest {
    @Test
    void removesCommentsWhitespaceAndImports() {
        CompactSource compact = CompactSource.of("/* a */ package p;\nimport static q.R.*; // b\n\nclass  A {\n}\n");

        assertThat(compact.text()).isEqualTo("package p;class A{}");
        assertThat(compact.imports()).containsExactly(new SourceFile.Import("q.R", true, true));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "package p; import a.B; import a . C; import d.*; class A {}",
                "@X(\"; import a.B;\") package p; import a.X;",
                "import statics.B; import é.C; class A { int/**/a = 1 - -1, b = a+ +a, c = 4 / /*/ */ 2; } // end",
                "class A { String a = \"// (  ) \\\" /*\", b = \"\\\\\"; char c = '\"', d = '\\'', e = ' '; /* \" */ }",
                "class A {\r\n\tString a = \"\"\"\r\n  x \\\"\"\" // y\r\n  \"z\" \"\"\" + \"\";\r\tvoid m() { // c\r m( ); } }",
                "class A { /* 😀 */ String a = \"😀\"; int b = a . length ( ) >> 1; }"
            })
    void theTreeAndItsPositionsAreUnchanged(String source) {
        assertThat(tree(CompactSource.of(source)))
                .usingRecursiveComparison()
                .isEqualTo(tree(CompactSource.unchanged(source)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"class A {} /* open", "class A { String a = \"open\n; }", "class A { int a = 1 2; }"})
    void invalidCodeStaysInvalid(String source) {
        assertThat(new SourceParser(OptionalInt.empty()).parse(new JavaFile("A.java", source)))
                .isInstanceOf(SourceParser.Parsed.Unreadable.class);
    }

    private static SourceFile tree(CompactSource source) {
        ParseResult<CompilationUnit> parsed = new JavaParser(
                        new ParserConfiguration().setLanguageLevel(ParserConfiguration.LanguageLevel.JAVA_17))
                .parse(source.text());
        assertThat(parsed.getProblems()).isEmpty();
        return DeclarationNodes.sourceFile(parsed.getResult().orElseThrow(), "A.java", source, body -> body);
    }
}
