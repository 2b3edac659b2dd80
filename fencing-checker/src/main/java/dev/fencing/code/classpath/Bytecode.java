package dev.fencing.code.classpath;

import java.lang.constant.ClassDesc;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The constant pool and method code of a class file, as in chapter 4 of the JVM specification. */
final class Bytecode {

    private static final int STRING = 8;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;

    private static final Pattern TYPE = Pattern.compile("\\[*(?:L[^;]+;|[A-Z])");

    /** A field or method. {@code result} is the type of a field. */
    record Symbol(String owner, String name, List<String> parameters, String result) {}

    record Code(Symbol method, boolean isStatic, ByteBuffer instructions) {}

    private final ByteBuffer bytes;
    private final int[] constants;
    private final String owner;
    private final List<Integer> parents = new ArrayList<>();
    private final List<Integer> bootstraps = new ArrayList<>();
    private final Map<String, List<Code>> methods = new HashMap<>();

    Bytecode(byte[] content) {
        bytes = ByteBuffer.wrap(content).position(8);
        constants = new int[bytes.getChar()];
        for (int i = 1; i < constants.length; ) {
            int tag = bytes.get();
            constants[i] = bytes.position();
            skip(
                    switch (tag) {
                        case 1 -> bytes.getChar();
                        case 7, 8, 16, 19, 20 -> 2;
                        case 15 -> 3;
                        case 5, 6 -> 8;
                        default -> 4;
                    });
            i += tag == 5 || tag == 6 ? 2 : 1;
        }
        skip(2);
        owner = className(bytes.getChar());
        parents.add((int) bytes.getChar());
        for (int count = bytes.getChar(); count > 0; count--) {
            parents.add((int) bytes.getChar());
        }
        // Fields and methods have the same layout.
        readMembers(owner);
        readMembers(owner);
        attribute("BootstrapMethods").ifPresent(start -> {
            for (int count = bytes.position(start).getChar(); count > 0; count--) {
                bootstraps.add(bytes.position());
                skip(2);
                skip(2 * bytes.getChar());
            }
        });
    }

    String name() {
        return owner;
    }

    /** Returns the superclass and the interfaces that the class names. */
    List<String> supertypes() {
        return parents.stream()
                .filter(constant -> constant != 0)
                .map(this::className)
                .toList();
    }

    /** Returns the methods of this name, without bridge methods. */
    List<Code> methods(String name) {
        return methods.getOrDefault(name, List.of());
    }

    /** Returns the names of the methods that the class calls or refers to. */
    Stream<String> calledMethods() {
        return IntStream.range(1, constants.length)
                .filter(i -> tag(i) == METHOD || tag(i) == INTERFACE_METHOD)
                .mapToObj(i -> text(operand(operand(i, 2), 0)))
                .distinct();
    }

    /** Returns the value of a constant, if it is a string. */
    Optional<String> string(int constant) {
        return tag(constant) == STRING ? Optional.of(text(operand(constant, 0))) : Optional.empty();
    }

    /** Returns the constant parts of a dynamic call that concatenates strings, with U+0001 for each other part. */
    Optional<String> recipe(int constant) {
        int bootstrap = bootstraps.get(operand(constant, 0));
        return bytes.getChar(bootstrap + 2) > 0 ? string(bytes.getChar(bootstrap + 4)) : Optional.empty();
    }

    String className(int constant) {
        String name = text(operand(constant, 0));
        return type(name.startsWith("[") ? name : "L" + name + ";");
    }

    Symbol member(int constant) {
        return symbol(className(operand(constant, 0)), constants[operand(constant, 2)]);
    }

    Symbol dynamicCall(int constant) {
        return symbol("", constants[operand(constant, 2)]);
    }

    /** Returns the method that implements a dynamic call, if the call creates a lambda or method reference. */
    Optional<Symbol> implementation(int constant) {
        int bootstrap = bootstraps.get(operand(constant, 0));
        return member(operand(bytes.getChar(bootstrap), 1)).owner().equals("java.lang.invoke.LambdaMetafactory")
                ? Optional.of(member(operand(bytes.getChar(bootstrap + 6), 1)))
                : Optional.empty();
    }

    private void readMembers(String owner) {
        for (int count = bytes.getChar(); count > 0; count--) {
            int flags = bytes.getChar();
            boolean isStatic = (flags & 0x08) != 0;
            boolean isBridge = (flags & 0x40) != 0;
            Symbol member = symbol(owner, bytes.position());
            skip(4);
            attribute("Code")
                    .filter(start -> !isBridge)
                    .ifPresent(start -> methods.computeIfAbsent(member.name(), name -> new ArrayList<>())
                            .add(new Code(member, isStatic, bytes.slice(start + 8, bytes.getInt(start + 4)))));
        }
    }

    /** Skips a table of attributes, and returns the offset of the one with this name. */
    private Optional<Integer> attribute(String name) {
        Optional<Integer> found = Optional.empty();
        for (int count = bytes.getChar(); count > 0; count--) {
            if (text(bytes.getChar()).equals(name)) {
                found = Optional.of(bytes.position() + 4);
            }
            skip(bytes.getInt());
        }
        return found;
    }

    private Symbol symbol(String owner, int nameAndType) {
        List<String> types = TYPE.matcher(text(bytes.getChar(nameAndType + 2)))
                .results()
                .map(each -> type(each.group()))
                .toList();
        return new Symbol(
                owner,
                text(bytes.getChar(nameAndType)),
                types.subList(0, types.size() - 1),
                types.get(types.size() - 1));
    }

    private static String type(String descriptor) {
        return switch (descriptor.charAt(0)) {
            case '[' -> type(descriptor.substring(1)) + "[]";
            case 'L' ->
                descriptor
                        .substring(1, descriptor.length() - 1)
                        .replace('/', '.')
                        .replace('$', '.');
            default -> ClassDesc.ofDescriptor(descriptor).displayName();
        };
    }

    private String text(int constant) {
        return StandardCharsets.UTF_8
                .decode(bytes.slice(constants[constant] + 2, operand(constant, 0)))
                .toString();
    }

    /** The slot after a long or double has no constant. */
    private int tag(int constant) {
        return constants[constant] == 0 ? 0 : bytes.get(constants[constant] - 1);
    }

    private int operand(int constant, int offset) {
        return bytes.getChar(constants[constant] + offset);
    }

    private void skip(int count) {
        bytes.position(bytes.position() + count);
    }
}
