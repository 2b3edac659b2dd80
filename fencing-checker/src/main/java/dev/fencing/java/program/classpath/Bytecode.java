package dev.fencing.java.program.classpath;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Searches the constant pool of a class file, and reads the code of single methods on demand. */
final class Bytecode {

    private static final int TEXT = 1;
    private static final int CLASS = 7;
    private static final int FIELD = 9;
    private static final int INTERFACE_METHOD = 11;
    private static final int METHOD_HANDLE = 15;
    private static final int VERSION_OFFSET = 4;
    private static final Pattern LAMBDA = Pattern.compile("lambda\\$(?!new\\$|static\\$|null\\$)([^$]+)\\$\\d+");

    private final byte[] content;
    private final ClassReader reader;
    private final char[] buffer;
    private final String name;
    private final Map<String, List<MethodNode>> methods = new HashMap<>();

    /** For the owner, name and descriptor of a member, the methods that use it. */
    private final Map<List<String>, List<String>> users = new HashMap<>();

    Bytecode(byte[] original) {
        content = withKnownVersion(original);
        reader = new ClassReader(content);
        buffer = new char[reader.getMaxStringLength()];
        name = qualified(reader.getClassName());
    }

    /** ASM refuses a version that is newer than itself, although new versions rarely change what is read here. */
    static byte[] withKnownVersion(byte[] content) {
        return ByteBuffer.wrap(content).getChar(VERSION_OFFSET + 2) <= Opcodes.V25
                ? content
                : ByteBuffer.wrap(content.clone())
                        .putInt(VERSION_OFFSET, Opcodes.V25)
                        .array();
    }

    /** Returns a type's name as source code writes it. */
    static String qualified(Type type) {
        return type.getClassName().replace('$', '.');
    }

    static String qualified(String internalName) {
        return qualified(Type.getObjectType(internalName));
    }

    static List<String> parameters(String descriptor) {
        return Stream.of(Type.getArgumentTypes(descriptor))
                .map(Bytecode::qualified)
                .toList();
    }

    String name() {
        return name;
    }

    /** Returns the superclass and the interfaces that the class names. */
    List<String> supertypes() {
        return Stream.concat(Stream.ofNullable(reader.getSuperName()), Stream.of(reader.getInterfaces()))
                .map(Bytecode::qualified)
                .toList();
    }

    /** Returns the methods of this name that have code, without bridge methods. */
    List<MethodNode> methods(String wanted) {
        return methods.computeIfAbsent(wanted, key -> read(wanted::equals));
    }

    String binaryName() {
        return reader.getClassName().replace('/', '.');
    }

    boolean isInterface() {
        return (reader.getAccess() & Opcodes.ACC_INTERFACE) != 0;
    }

    /** Returns the binary names of the classes that the code refers to. */
    Stream<String> namedClasses() {
        return tagged(CLASS, CLASS).mapToObj(at -> reader.readUTF8(at, buffer).replace('/', '.'));
    }

    /** Whether the constants contain some ASCII text. */
    boolean contains(String text) {
        return new String(content, 0, reader.header, StandardCharsets.ISO_8859_1).contains(text);
    }

    /** Returns the strings, names and descriptors that contain an ASCII character. */
    Stream<String> textsWith(char wanted) {
        return tagged(TEXT, TEXT).filter(at -> has(at, wanted)).mapToObj(this::text);
    }

    /** Returns the constants for the fields and methods that the class uses, as offsets. */
    IntStream members() {
        return tagged(FIELD, INTERFACE_METHOD);
    }

    String memberName(int constant) {
        return reader.readUTF8(follow(constant + 2), buffer);
    }

    String memberOwner(int constant) {
        return qualified(reader.readClass(constant, buffer));
    }

    /**
     * Returns the names of the methods that use a field or method, themselves or in a lambda; none if that is not
     * known.
     */
    Set<String> methodsUsing(int constant) {
        if (tagged(METHOD_HANDLE, METHOD_HANDLE).anyMatch(at -> follow(at + 1) == constant)) {
            return Set.of();
        } else if (users.isEmpty()) {
            read(any -> true).forEach(this::recordUses);
        }
        List<String> member = List.of(
                reader.readClass(constant, buffer),
                memberName(constant),
                reader.readUTF8(follow(constant + 2) + 2, buffer));
        Set<String> names = new TreeSet<>();
        for (String user : users.getOrDefault(member, List.of())) {
            Matcher lambda = LAMBDA.matcher(user);
            if (!lambda.matches() && user.contains("$")) {
                return Set.of();
            }
            names.add(lambda.matches() ? lambda.group(1) : user);
        }
        return names;
    }

    private void recordUses(MethodNode method) {
        for (AbstractInsnNode each : method.instructions) {
            if (each instanceof MethodInsnNode call) {
                users.computeIfAbsent(List.of(call.owner, call.name, call.desc), key -> new ArrayList<>())
                        .add(method.name);
            } else if (each instanceof FieldInsnNode field) {
                users.computeIfAbsent(List.of(field.owner, field.name, field.desc), key -> new ArrayList<>())
                        .add(method.name);
            }
        }
    }

    private List<MethodNode> read(Predicate<String> names) {
        ClassNode type = new ClassNode(Opcodes.ASM9) {
            @Override
            public @Nullable MethodVisitor visitMethod(
                    int flags, String method, String descriptor, String generic, String[] thrown) {
                return (flags & (Opcodes.ACC_BRIDGE | Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE)) == 0
                                && names.test(method)
                        ? super.visitMethod(flags, method, descriptor, generic, thrown)
                        : null;
            }
        };
        reader.accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return type.methods;
    }

    /** The slot after a long or double has no constant. */
    private IntStream tagged(int first, int last) {
        return IntStream.range(1, reader.getItemCount())
                .map(reader::getItem)
                .filter(at -> at > 0 && content[at - 1] >= first && content[at - 1] <= last);
    }

    private int follow(int reference) {
        return reader.getItem(reader.readUnsignedShort(reference));
    }

    private boolean has(int text, char wanted) {
        for (int at = text + 2, end = at + reader.readUnsignedShort(text); at < end; at++) {
            if (content[at] == wanted) {
                return true;
            }
        }
        return false;
    }

    /** Good enough for a search for names: only characters such as emoji are stored otherwise than in UTF-8. */
    private String text(int at) {
        return new String(content, at + 2, reader.readUnsignedShort(at), StandardCharsets.UTF_8);
    }
}
