package dev.fencing.code.classpath;

import java.lang.constant.ClassDesc;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The constant pool and method code of a class file, as in chapter 4 of the JVM specification. */
final class Bytecode {

    private static final int TEXT = 1;
    private static final int CLASS = 7;
    private static final int STRING = 8;
    private static final int FIELD = 9;

    private static final int INTERFACE_METHOD = 11;
    private static final int METHOD_HANDLE = 15;
    private static final int FIRST_ACCESS = 178;
    private static final int LAST_ACCESS = 185;
    private static final Pattern LAMBDA = Pattern.compile("lambda\\$(?!new\\$|static\\$|null\\$)([^$]+)\\$\\d+");

    private static final Pattern TYPE = Pattern.compile("\\[*(?:L[^;]+;|[A-Z])");

    /** A field or method. {@code result} is the type of a field. */
    record Symbol(String owner, String name, List<String> parameters, String result) {}

    record Code(Symbol method, boolean isStatic, ByteBuffer instructions) {}

    private final ByteBuffer bytes;
    private final int[] constants;
    private final int header;
    private final int body;
    private final String owner;
    private final List<Integer> parents = new ArrayList<>();
    private final List<Integer> bootstraps = new ArrayList<>();
    private final Map<String, List<Code>> methods = new HashMap<>();
    private boolean isRead;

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
        header = bytes.position();
        skip(2);
        owner = className(bytes.getChar());
        parents.add((int) bytes.getChar());
        for (int count = bytes.getChar(); count > 0; count--) {
            parents.add((int) bytes.getChar());
        }
        body = bytes.position();
    }

    /** Most classes are only searched for their constants, so the rest is read on first use. */
    private void readBody() {
        if (isRead) {
            return;
        }
        isRead = true;
        bytes.position(body);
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

    /** Returns the content after the constants. */
    ByteBuffer declarations() {
        return bytes.slice(header, bytes.limit() - header);
    }

    /** Returns the content from a constant on. */
    ByteBuffer at(int constant) {
        return bytes.slice(constants[constant], bytes.limit() - constants[constant]);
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
        readBody();
        return methods.getOrDefault(name, List.of());
    }

    String binaryName() {
        return text(operand(bytes.getChar(header + 2), 0)).replace('/', '.');
    }

    boolean isInterface() {
        return (bytes.getChar(header) & 0x200) != 0;
    }

    /** Returns the binary names of the classes that the code refers to. */
    Stream<String> namedClasses() {
        return tagged(CLASS, CLASS).mapToObj(i -> text(operand(i, 0)).replace('/', '.'));
    }

    /** Whether the constants contain some ASCII text. */
    boolean contains(String text) {
        return new String(bytes.array(), 0, header, StandardCharsets.ISO_8859_1).contains(text);
    }

    /** Returns the strings, names and descriptors that contain an ASCII character. */
    Stream<String> textsWith(char wanted) {
        return tagged(TEXT, TEXT).filter(i -> has(i, wanted)).mapToObj(this::text);
    }

    private boolean has(int text, char wanted) {
        byte[] content = bytes.array();
        for (int at = constants[text] + 2, end = at + operand(text, 0); at < end; at++) {
            if (content[at] == wanted) {
                return true;
            }
        }
        return false;
    }

    /** Returns the constants for the fields and methods that the class uses. */
    IntStream members() {
        return tagged(FIELD, INTERFACE_METHOD);
    }

    String memberName(int constant) {
        return text(operand(operand(constant, 2), 0));
    }

    String memberOwner(int constant) {
        return className(operand(constant, 0));
    }

    /**
     * Returns the names of the methods that may use a field or method, themselves or in a lambda; none if that is not
     * known. It searches their bytes without decoding the instructions.
     */
    Set<String> methodsUsing(int constant) {
        if (tagged(METHOD_HANDLE, METHOD_HANDLE).anyMatch(i -> operand(i, 1) == constant)) {
            return Set.of();
        }
        readBody();
        Set<String> names = new TreeSet<>();
        for (Map.Entry<String, List<Code>> each : methods.entrySet()) {
            if (each.getValue().stream().anyMatch(code -> mayUse(code.instructions(), constant))) {
                Matcher lambda = LAMBDA.matcher(each.getKey());
                if (!lambda.matches() && each.getKey().contains("$")) {
                    return Set.of();
                }
                names.add(lambda.matches() ? lambda.group(1) : each.getKey());
            }
        }
        return names;
    }

    private static boolean mayUse(ByteBuffer code, int constant) {
        for (int at = 0; at + 2 < code.limit(); at++) {
            int opcode = code.get(at) & 0xFF;
            if (opcode >= FIRST_ACCESS && opcode <= LAST_ACCESS && code.getChar(at + 1) == constant) {
                return true;
            }
        }
        return false;
    }

    private IntStream tagged(int first, int last) {
        return IntStream.range(1, constants.length).filter(i -> tag(i) >= first && tag(i) <= last);
    }

    /** Returns the value of a constant, if it is a string. */
    Optional<String> string(int constant) {
        return tag(constant) == STRING ? Optional.of(text(operand(constant, 0))) : Optional.empty();
    }

    /** Returns the constant parts of a dynamic call that concatenates strings, with U+0001 for each other part. */
    Optional<String> recipe(int constant) {
        readBody();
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
        readBody();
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

    String text(int constant) {
        return new String(bytes.array(), constants[constant] + 2, operand(constant, 0), StandardCharsets.UTF_8);
    }

    /** The slot after a long or double has no constant. */
    int tag(int constant) {
        return constants[constant] == 0 ? 0 : bytes.get(constants[constant] - 1);
    }

    int operand(int constant, int offset) {
        return bytes.getChar(constants[constant] + offset);
    }

    private void skip(int count) {
        bytes.position(bytes.position() + count);
    }
}
