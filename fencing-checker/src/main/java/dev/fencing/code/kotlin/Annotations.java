package dev.fencing.code.kotlin;

import dev.fencing.code.classpath.ClassFile;
import dev.fencing.code.classpath.ClassFile.Declared;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the annotations of a declaration as Java source. */
record Annotations(Unit unit, ClassFile file, int declaration) {

    private static final Pattern OF_COMPILER = Pattern.compile("kotlin\\..*|.*\\.jetbrains\\.annotations\\..*");

    /** The bytes of a type, a number of elements, an element's name and its tag. */
    private static final int CONTAINER_HEAD = 7;

    String of(Declared declared) {
        return Stream.of("RuntimeVisibleAnnotations", "RuntimeInvisibleAnnotations")
                .flatMap(name -> declared.attribute(name).stream())
                .map(this::list)
                .collect(Collectors.joining());
    }

    /** The tables leave out leading parameters that the compiler has added, so {@code fromEnd} counts from 1. */
    String ofParameter(Declared method, int fromEnd) {
        StringBuilder text = new StringBuilder();
        for (String name : List.of("RuntimeVisibleParameterAnnotations", "RuntimeInvisibleParameterAnnotations")) {
            method.attribute(name).ifPresent(bytes -> {
                for (int left = Byte.toUnsignedInt(bytes.get()); left >= fromEnd; left--) {
                    String found = list(bytes);
                    text.append(left == fromEnd ? found : "");
                }
            });
        }
        return text.toString();
    }

    private String list(ByteBuffer bytes) {
        StringBuilder text = new StringBuilder();
        for (int count = bytes.getChar(); count > 0; count--) {
            if (isContainer(bytes.slice())) {
                bytes.position(bytes.position() + CONTAINER_HEAD);
                for (int left = bytes.getChar(); left > 0; left--) {
                    text.append(value(bytes)).append(' ');
                }
                continue;
            }
            String type = ClassFile.typeOf(file.text(bytes.getChar(bytes.position())));
            String annotation = annotation(bytes);
            if (!OF_COMPILER.matcher(type).matches()) {
                text.append(annotation).append(' ');
            }
        }
        return text.toString();
    }

    /** Whether an annotation only lists several others, which is how the compiler stores a repeated annotation. */
    private boolean isContainer(ByteBuffer bytes) {
        return bytes.getChar(2) == 1
                && file.text(bytes.getChar(4)).equals("value")
                && bytes.get(6) == '['
                && bytes.getChar(CONTAINER_HEAD) > 1
                && bytes.get(CONTAINER_HEAD + 2) == '@';
    }

    private String annotation(ByteBuffer bytes) {
        String type = type(bytes);
        List<String> values = new ArrayList<>();
        for (int count = bytes.getChar(); count > 0; count--) {
            values.add(KotlinClasses.identifier(file.text(bytes.getChar())) + " = " + value(bytes));
        }
        String simple = type.substring(type.lastIndexOf('.') + 1);
        return Marks.position(unit.source().annotation(simple, declaration)) + "@" + unit.imported(type)
                + (values.isEmpty() ? "" : "(" + String.join(", ", values) + ")");
    }

    private String value(ByteBuffer bytes) {
        return switch (bytes.get()) {
            case 's' -> Marks.literal(file.text(bytes.getChar()));
            case 'Z' -> String.valueOf(file.constant(bytes.getChar()).equals(1));
            case 'e' -> type(bytes) + "." + KotlinClasses.identifier(file.text(bytes.getChar()));
            case 'c' -> type(bytes) + ".class";
            case '@' -> annotation(bytes);
            case '[' -> {
                List<String> elements = new ArrayList<>();
                for (int count = bytes.getChar(); count > 0; count--) {
                    elements.add(value(bytes));
                }
                yield elements.size() == 1 ? elements.get(0) : "{" + String.join(", ", elements) + "}";
            }
            default -> Value.number((Number) file.constant(bytes.getChar())).text();
        };
    }

    private String type(ByteBuffer bytes) {
        return unit.classes().type(ClassFile.typeOf(file.text(bytes.getChar())));
    }
}
