package dev.fencing.input.java;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the step that all tracers share. It is here because the parser is. */
final class ValueSourcesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        use((T) (a));                                                         | a
        use(c ? a : b);                                                       | a b
        use(switch (c) { case 1 -> a; default -> { yield b; } });             | a b
        use(switch (c) { default -> f(switch (c) { default -> a; }); });      | f(switch (c) { default -> a; })
        T x; use(x = a);                                                      | a
        T x = a; x = b; T y = x; x = y; use(y);                               | a b
        int x = 1; x += 2; use(x);                                            | 1 x += 2
        if (a instanceof T x) use(x);                                         | a
        for (T x : List.of(a, b)) use(x);                                     | a b
        for (T x : new T[] {a, b}) use(x);                                    | a b
        T[] all = {a, b}; f(all); use(all[0]);                                | all[0]
        use(Objects.requireNonNull(a, "a"));                                  | a
        use(requireNonNullElse(a, b));                                        | a b
        use(requireNonNullElseGet(a, () -> b));                               | a b
        use(column.cast(a));                                                  | column.cast(a)
        use(this.getter());                                                   | field
        use(other.getter());                                                  | other.getter()
        a = b; use(a);                                                        | a
        """)
    void theStepsEndAtEveryPossibleValue(String code, String expected) {
        SourceFile file = parse("class A { T field; T getter() { return field; } void m(T a, T b) { " + code + " } }");
        BodySyntax syntax = new BodySyntax(file.types());
        Expression used = syntax.calls().stream()
                .filter(call -> call.name().equals("use"))
                .findFirst()
                .orElseThrow()
                .arguments()
                .get(0);

        assertThat(String.join(
                        " ",
                        syntax.sources().ends(used).stream()
                                .map(each -> file.written(each.span()))
                                .toList()))
                .isEqualTo(expected);
    }

    /** A new kind fails here until the sample has one, and then until the step says where its value comes from. */
    @Test
    void everyKindOfExpressionIsHandled() {
        BodySyntax syntax =
                new BodySyntax(parse("""
            @X(@Y) class A { void m() {
                f("a" + 1, A.class, a.b, new A(), new int[] {a[0]}, c ? a : b, () -> a = b, A::m, (T) a, a instanceof T t);
                f(switch (c) { default -> 1; }, %s);
            } }""".formatted("!".repeat(101) + "a")).types());

        assertThat(syntax.expressions().stream()
                        .<Class<?>>map(Expression::getClass)
                        .distinct())
                .containsExactlyInAnyOrder(Expression.class.getPermittedSubclasses());
        assertThat(syntax.expressions())
                .allSatisfy(each -> assertThat(syntax.sources().ends(each)).isNotEmpty());
    }

    private static SourceFile parse(String source) {
        return ((SourceParser.Parsed.Read) new SourceParser(OptionalInt.empty()).parse(new JavaFile("A.java", source)))
                .file();
    }
}
