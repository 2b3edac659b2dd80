package dev.fencing.java.program.kotlin;

import dev.fencing.java.program.classpath.ClassFile.Declared;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.MethodNode;

/** Writes the annotations of a declaration as Java source. */
record AnnotationDecompiler(DecompilationUnit unit, int declaration) {

    private static final Pattern OF_COMPILER = Pattern.compile("kotlin\\..*|.*\\.jetbrains\\.annotations\\..*");

    String of(Declared declared) {
        return list(declared.annotations().stream());
    }

    /** The tables leave out leading parameters that the compiler has added, so {@code fromEnd} counts from 1. */
    String ofParameter(Declared declared, int fromEnd) {
        MethodNode method = declared.method().orElseThrow();
        return at(method.visibleParameterAnnotations, method.visibleAnnotableParameterCount - fromEnd)
                + at(method.invisibleParameterAnnotations, method.invisibleAnnotableParameterCount - fromEnd);
    }

    private String at(List<AnnotationNode> @Nullable [] table, int index) {
        return table == null || index < 0
                ? ""
                : list(Stream.ofNullable(table[index]).flatMap(List::stream));
    }

    private String list(Stream<AnnotationNode> annotations) {
        return annotations
                .filter(each -> !OF_COMPILER
                        .matcher(Type.getType(each.desc).getClassName())
                        .matches())
                .flatMap(AnnotationDecompiler::repeated)
                .map(each -> value(each) + " ")
                .collect(Collectors.joining());
    }

    /** The compiler stores a repeated annotation in another that only lists them. */
    private static Stream<?> repeated(AnnotationNode annotation) {
        List<Object> pairs = Objects.requireNonNullElse(annotation.values, List.of());
        return pairs.size() == 2
                        && pairs.get(0).equals("value")
                        && pairs.get(1) instanceof List<?> elements
                        && elements.size() > 1
                        && elements.get(0) instanceof AnnotationNode
                ? elements.stream()
                : Stream.of(annotation);
    }

    private String annotation(AnnotationNode annotation) {
        String type = type(annotation.desc);
        List<String> values = new ArrayList<>();
        for (int i = 0; annotation.values != null && i < annotation.values.size(); i += 2) {
            values.add(KotlinClasses.identifier((String) annotation.values.get(i)) + " = "
                    + value(annotation.values.get(i + 1)));
        }
        String simple = type.substring(type.lastIndexOf('.') + 1);
        return TextMarks.position(unit.source().annotation(simple, declaration)) + "@" + unit.imported(type)
                + (values.isEmpty() ? "" : "(" + String.join(", ", values) + ")");
    }

    private String value(Object value) {
        if (value instanceof String[] constant) {
            return type(constant[0]) + "." + KotlinClasses.identifier(constant[1]);
        } else if (value instanceof Type literal) {
            return type(literal.getDescriptor()) + ".class";
        } else if (value instanceof AnnotationNode inner) {
            return annotation(inner);
        } else if (value instanceof List<?> elements) {
            return elements.size() == 1
                    ? value(elements.get(0))
                    : elements.stream().map(this::value).collect(Collectors.joining(", ", "{", "}"));
        } else if (value instanceof Number number) {
            return StackValue.number(number).text();
        }
        return value instanceof Boolean ? value.toString() : TextMarks.literal(value.toString());
    }

    private String type(String descriptor) {
        return unit.classes().type(Type.getType(descriptor).getClassName());
    }
}
