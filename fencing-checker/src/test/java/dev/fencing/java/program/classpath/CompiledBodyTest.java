package dev.fencing.java.program.classpath;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CompiledBodyTest {

    private static final String LABEL = "sold 🎉";

    /** A wrong operand length or stack effect makes the conversion throw. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "java.lang.Math",
                "java.math.BigDecimal",
                "java.util.Arrays",
                "java.util.GregorianCalendar",
                "java.util.regex.Pattern",
                "java.util.concurrent.ConcurrentHashMap",
                "java.util.stream.Collectors",
                "java.nio.file.Files",
                "java.io.ObjectInputStream",
                "java.util.DualPivotQuicksort"
            })
    void convertsEveryMethodOf(String name) throws IOException, ClassNotFoundException {
        Class<?> type = Class.forName(name);
        Span span = new Span(0, 0);
        try (InputStream content = type.getResourceAsStream(type.getSimpleName() + ".class")) {
            Bytecode file = new Bytecode(content.readAllBytes());
            assertThat(Stream.of(type.getDeclaredMethods())
                            .map(each -> each.getName())
                            .distinct()
                            .flatMap(each -> file.methods(each).stream()))
                    .isNotEmpty()
                    .allSatisfy(code -> {
                        List<Parameter> parameters = Bytecode.parameters(code.desc).stream()
                                .map(each -> new Parameter(span, each, List.of(), "p", false, List.of()))
                                .toList();
                        Method method = new Method(
                                span,
                                code.name,
                                List.of(),
                                "",
                                List.of(),
                                parameters,
                                List.of(),
                                false,
                                List.of(),
                                Optional.empty());
                        assertThat(CompiledBody.of(file, method, Bytecode.parameters(code.desc))
                                        .body())
                                .isPresent();
                    });
        }
    }

    @Test
    void readsAVersionThatAsmDoesNotKnowAndKeepsEmoji() throws IOException {
        try (InputStream file = CompiledBodyTest.class.getResourceAsStream("CompiledBodyTest.class")) {
            byte[] content = file.readAllBytes();
            content[7] = 120;

            assertThat(new ClassFile(content).fields().get(0).constant()).contains(LABEL);
            assertThat(new Bytecode(content).methods("convertsEveryMethodOf")).hasSize(1);
            assertThat(new ClassFile(content).sourceFile()).isEqualTo("CompiledBodyTest.java");
        }
    }
}
