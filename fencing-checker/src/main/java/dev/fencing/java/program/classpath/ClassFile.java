package dev.fencing.java.program.classpath;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** The declarations of a class file with their code. Types have binary names, such as {@code a.B$C[]}. */
public final class ClassFile {

    /** Names a field or method. {@code result} is the type of a field. */
    public record Ref(String owner, String name, List<String> parameters, String result) {

        public static Ref of(String owner, String name, String descriptor) {
            Type type = Type.getType(descriptor);
            return type.getSort() == Type.METHOD
                    ? new Ref(
                            binary(owner),
                            name,
                            Stream.of(type.getArgumentTypes())
                                    .map(Type::getClassName)
                                    .toList(),
                            type.getReturnType().getClassName())
                    : new Ref(binary(owner), name, List.of(), type.getClassName());
        }
    }

    /** The class itself, or one of its fields or methods. */
    public record Declared(
            int flags,
            Ref ref,
            Optional<String> signature,
            List<AnnotationNode> annotations,
            Optional<Object> constant,
            Optional<MethodNode> method) {

        public boolean is(int flag) {
            return (flags & flag) != 0;
        }

        public String name() {
            return ref.name();
        }

        public boolean hasCode() {
            return method.filter(each -> each.instructions.size() > 0).isPresent();
        }
    }

    private final ClassNode node = new ClassNode();
    private final Declared self;
    private final List<String> supertypes;
    private final List<Declared> fields;
    private final List<Declared> methods;

    /** Throws a {@link RuntimeException} if the content is damaged. */
    public ClassFile(byte[] content) {
        new ClassReader(Bytecode.withKnownVersion(content)).accept(node, ClassReader.SKIP_FRAMES);
        String name = binary(node.name);
        self = new Declared(
                node.access,
                new Ref(name, name, List.of(), name),
                Optional.ofNullable(node.signature),
                both(node.visibleAnnotations, node.invisibleAnnotations),
                Optional.empty(),
                Optional.empty());
        supertypes = Stream.concat(
                        Stream.of(Objects.requireNonNullElse(node.superName, "java/lang/Object")),
                        node.interfaces.stream())
                .map(ClassFile::binary)
                .toList();
        fields = node.fields.stream()
                .map(each -> new Declared(
                        each.access,
                        Ref.of(node.name, each.name, each.desc),
                        Optional.ofNullable(each.signature),
                        both(each.visibleAnnotations, each.invisibleAnnotations),
                        Optional.ofNullable(each.value),
                        Optional.empty()))
                .toList();
        methods = node.methods.stream()
                .map(each -> new Declared(
                        each.access,
                        Ref.of(node.name, each.name, each.desc),
                        Optional.ofNullable(each.signature),
                        both(each.visibleAnnotations, each.invisibleAnnotations),
                        Optional.empty(),
                        Optional.of(each)))
                .toList();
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
                .filter(each -> each.name().equals(name)
                        && each.ref().parameters().equals(parameters)
                        && !each.is(Opcodes.ACC_BRIDGE))
                .findFirst();
    }

    /** Returns the name of the source file, or an empty string. */
    public String sourceFile() {
        return Objects.requireNonNullElse(node.sourceFile, "");
    }

    /** Returns the map of the lines of inlined code, or an empty string. */
    public String sourceMap() {
        return Objects.requireNonNullElse(node.sourceDebug, "");
    }

    /** Whether the class is anonymous, or is declared in a method. */
    public boolean isLocal() {
        return node.outerClass != null;
    }

    public static String binary(String internalName) {
        return Type.getObjectType(internalName).getClassName();
    }

    private static List<AnnotationNode> both(@Nullable List<AnnotationNode> one, @Nullable List<AnnotationNode> other) {
        return Stream.concat(Stream.ofNullable(one), Stream.ofNullable(other))
                .flatMap(List::stream)
                .toList();
    }
}
