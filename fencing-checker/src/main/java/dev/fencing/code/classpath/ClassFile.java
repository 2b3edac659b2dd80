package dev.fencing.code.classpath;

import java.lang.constant.ClassDesc;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The declarations of a class file with all their attributes. Types have binary names, such as {@code a.B$C[]}. */
public final class ClassFile {

    public static final int PRIVATE = 0x2;
    public static final int STATIC = 0x8;
    public static final int FINAL = 0x10;
    public static final int BRIDGE = 0x40;
    public static final int VARARGS = 0x80;
    public static final int INTERFACE = 0x200;
    public static final int SYNTHETIC = 0x1000;
    public static final int ANNOTATION = 0x2000;
    public static final int ENUM = 0x4000;

    private static final Pattern TYPE = Pattern.compile("\\[*(?:L[^;]+;|[A-Z])");

    /** Names a field or method. {@code result} is the type of a field. */
    public record Ref(String owner, String name, List<String> parameters, String result) {}

    /** The class itself, or one of its fields or methods. */
    public record Declared(int flags, Ref ref, Map<String, ByteBuffer> attributes) {

        public boolean is(int flag) {
            return (flags & flag) != 0;
        }

        public String name() {
            return ref.name();
        }

        public Optional<ByteBuffer> attribute(String name) {
            return Optional.ofNullable(attributes.get(name)).map(ByteBuffer::duplicate);
        }
    }

    /** What an {@code invokedynamic} instruction calls. The arguments are constants. */
    public record Dynamic(Ref call, Ref bootstrap, List<Integer> arguments) {}

    private final Bytecode pool;
    private final Declared self;
    private final List<String> supertypes = new ArrayList<>();
    private final List<Declared> fields;
    private final List<Declared> methods;
    private final List<List<Integer>> bootstraps = new ArrayList<>();

    /** Throws a {@link RuntimeException} if the content is damaged. */
    public ClassFile(byte[] content) {
        pool = new Bytecode(content);
        ByteBuffer bytes = pool.declarations();
        int flags = bytes.getChar();
        String name = type(bytes.getChar());
        int parent = bytes.getChar();
        supertypes.add(parent == 0 ? "java.lang.Object" : type(parent));
        list(bytes).forEach(each -> supertypes.add(type(each)));
        fields = members(name, bytes);
        methods = members(name, bytes);
        self = new Declared(flags, new Ref(name, name, List.of(), name), attributes(bytes));
        self.attribute("BootstrapMethods").ifPresent(table -> {
            for (int count = table.getChar(); count > 0; count--) {
                List<Integer> entry = new ArrayList<>(List.of((int) table.getChar()));
                entry.addAll(list(table));
                bootstraps.add(entry);
            }
        });
    }

    public Declared self() {
        return self;
    }

    public String name() {
        return self.name();
    }

    /** Returns the superclass, and then the interfaces. */
    public List<String> supertypes() {
        return supertypes;
    }

    public List<Declared> fields() {
        return fields;
    }

    public List<Declared> methods() {
        return methods;
    }

    public Optional<Declared> method(String name, List<String> parameters) {
        return methods.stream()
                .filter(each ->
                        each.name().equals(name) && each.ref().parameters().equals(parameters) && !each.is(BRIDGE))
                .findFirst();
    }

    /** Returns the text that an attribute such as {@code Signature} names. */
    public Optional<String> text(Declared declared, String attribute) {
        return declared.attribute(attribute).map(bytes -> text(bytes.getChar()));
    }

    public String text(int constant) {
        return pool.text(constant);
    }

    public String type(int constant) {
        String name = text(pool.operand(constant, 0));
        return typeOf(name.startsWith("[") ? name : "L" + name + ";");
    }

    public Ref ref(int constant) {
        return ref(type(pool.operand(constant, 0)), pool.at(pool.operand(constant, 2)));
    }

    /** Returns a number, a string, or a {@link Ref} to a class or for a method handle or method type. */
    public Object constant(int constant) {
        ByteBuffer bytes = pool.at(constant);
        return switch (pool.tag(constant)) {
            case 1 -> text(constant);
            case 3 -> bytes.getInt();
            case 4 -> bytes.getFloat();
            case 5 -> bytes.getLong();
            case 6 -> bytes.getDouble();
            case 7 -> new Ref(type(constant), "class", List.of(), "java.lang.Class");
            case 8 -> text(bytes.getChar());
            case 15 -> ref(bytes.getChar(1));
            case 16 -> ref("", "", text(bytes.getChar()));
            default -> throw new IllegalArgumentException("a constant of the kind " + pool.tag(constant));
        };
    }

    public Dynamic dynamic(int constant) {
        List<Integer> entry = bootstraps.get(pool.operand(constant, 0));
        return new Dynamic(
                ref("", pool.at(pool.operand(constant, 2))),
                (Ref) constant(entry.get(0)),
                entry.subList(1, entry.size()));
    }

    /** Reads a table of attributes. */
    public Map<String, ByteBuffer> attributes(ByteBuffer bytes) {
        Map<String, ByteBuffer> found = new HashMap<>();
        for (int count = bytes.getChar(); count > 0; count--) {
            String name = text(bytes.getChar());
            int length = bytes.getInt();
            found.put(name, bytes.slice(bytes.position(), length));
            bytes.position(bytes.position() + length);
        }
        return found;
    }

    public static String typeOf(String descriptor) {
        return switch (descriptor.charAt(0)) {
            case '[' -> typeOf(descriptor.substring(1)) + "[]";
            case 'L' -> descriptor.substring(1, descriptor.length() - 1).replace('/', '.');
            default -> ClassDesc.ofDescriptor(descriptor).displayName();
        };
    }

    private List<Declared> members(String owner, ByteBuffer bytes) {
        List<Declared> members = new ArrayList<>();
        for (int count = bytes.getChar(); count > 0; count--) {
            members.add(new Declared(bytes.getChar(), ref(owner, bytes), attributes(bytes)));
        }
        return List.copyOf(members);
    }

    private Ref ref(String owner, ByteBuffer nameAndType) {
        return ref(owner, text(nameAndType.getChar()), text(nameAndType.getChar()));
    }

    private static Ref ref(String owner, String name, String descriptor) {
        List<String> types = TYPE.matcher(descriptor)
                .results()
                .map(each -> typeOf(each.group()))
                .toList();
        return new Ref(owner, name, types.subList(0, types.size() - 1), types.get(types.size() - 1));
    }

    private static List<Integer> list(ByteBuffer bytes) {
        List<Integer> values = new ArrayList<>();
        for (int count = bytes.getChar(); count > 0; count--) {
            values.add((int) bytes.getChar());
        }
        return values;
    }
}
