package dev.fencing.input.java;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.java.syntax.tree.DeferredStatements;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableOptions;
import java.time.LocalDate;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DeferredBodiesTest {
    private final SourceParser parser = new SourceParser(OptionalInt.empty());

    @ParameterizedTest
    @ValueSource(
            strings = {
                "class A { A() { super(); } int m(int a) throws X, Y { /* } */ if (a > 1) { f(\"}\", '{'); } return a; } }",
                "enum A { B(1) { void m() { f(); } }; void m() { g(); } }",
                "class A { int a = switch (b) { default -> 1; }; record R(int a) { R { f(); } } void m() { f(); } }",
                "class A { @X({1}) void m() { enum E { F } } void n() { f(); } }",
                "class A { int m() { return switch (a) { default -> { yield 1; } }; } }",
                "class A { void n() { yield(1, 2); } }"
            })
    void theTreeAndItsPositionsAreUnchanged(String source) {
        assertThat(new SourceParser.Parsed.Read(deferred(source)))
                .usingRecursiveComparison()
                .isEqualTo(parser.parse(new JavaFile("A.java", source)));
    }

    @Test
    void bodiesWithClassesAreNotDeferred() {
        SourceFile file = deferred("""
        class A {
            void plain() { if (f(new B())) { g(); } }
            void anonymous() { f(new Motif(")", g()) /* c */ {}); }
            void local() { class L extends B {} }
        }
        """);

        assertThat(file.types().get(0).methods())
                .filteredOn(
                        method -> method.body().flatMap(DeferredStatements::of).isPresent())
                .extracting(Method::name)
                .containsExactly("plain");
    }

    @ParameterizedTest
    @ValueSource(strings = {"s.executeUpdate(sql) 1;", "f(\"delete from goods\") 1;", "f(Sql.WIPE) 1;"})
    void aSyntaxErrorBesideAPossibleWriteIsReported(String statement) {
        JavaFile broken = new JavaFile("A.java", "class A { void m() { " + statement + " } }");
        JavaFile constants = new JavaFile("Sql.java", "interface Sql { String WIPE = \"delete from goods\"; }");
        JavaSources sources = JavaSources.read(List.of(broken, constants), List.of(), List.of(), OptionalInt.empty());
        Declarations tables = TableOptions.parse("goods", "");
        LocalDate today = LocalDate.of(2026, 1, 1);

        assertThat(SourceCheck.of(sources, tables, today).findings())
                .filteredOn(each -> each.path().equals("A.java"))
                .singleElement()
                .satisfies(each -> {
                    assertThat(each.message()).contains("cannot be parsed as Java");
                    assertThat(each.start())
                            .isEqualTo(((SourceParser.Parsed.Unreadable) parser.parse(broken)).offset());
                });
        assertThat(sources.unreadable()).containsExactly("A.java");
    }

    private SourceFile deferred(String source) {
        return ((SourceParser.Parsed.Read) parser.parseOnDemand(List.of(new JavaFile("A.java", source)))
                        .get(0))
                .file();
    }
}
