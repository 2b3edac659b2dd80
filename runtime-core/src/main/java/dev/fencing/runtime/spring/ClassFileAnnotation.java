package dev.fencing.runtime.spring;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;

/**
 * Finds an annotation by reading class files. Reflection does not see an annotation that lacks runtime retention, or
 * whose jar is absent.
 */
final class ClassFileAnnotation {

    /** The entry that means that the class itself is annotated, in a set of annotated methods. */
    static final String CLASS = "";

    private final String descriptor;
    private final @Nullable String flag;
    private final Map<Class<?>, Set<String>> cache = new ConcurrentReferenceHashMap<>();

    ClassFileAnnotation(String name) {
        this(name, null);
    }

    /** @param flag an element that must be true for the annotation to count */
    ClassFileAnnotation(String name, @Nullable String flag) {
        this.descriptor = "L" + name.replace('.', '/') + ";";
        this.flag = flag;
    }

    /** Returns the annotated members that a class declares. A method is given by its name and descriptor. */
    Set<String> in(Class<?> type) {
        return cache.computeIfAbsent(type, this::read);
    }

    /** As {@link #in}, including the supertypes. */
    Set<String> inHierarchy(Class<?> type) {
        Set<String> annotated = new HashSet<>(in(type));
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .forEach(parent -> annotated.addAll(inHierarchy(parent)));
        return annotated;
    }

    private Set<String> read(Class<?> type) {
        Set<String> annotated = new HashSet<>();
        try (InputStream content =
                type.getClassLoader() == null ? null : type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
            byte[] bytes = content == null ? new byte[0] : content.readAllBytes();
            if (new String(bytes, StandardCharsets.ISO_8859_1).contains(descriptor)) {
                new ClassReader(bytes).accept(new Collector(annotated), ClassReader.SKIP_CODE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the annotations of " + type.getName(), e);
        }
        return Set.copyOf(annotated);
    }

    private final class Collector extends ClassVisitor {

        private final Set<String> annotated;

        Collector(Set<String> annotated) {
            super(SpringAsmInfo.ASM_VERSION);
            this.annotated = annotated;
        }

        @Override
        public @Nullable AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
            return note(annotation, CLASS);
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] exceptions) {
            return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
                @Override
                public @Nullable AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
                    return note(annotation, name + type);
                }
            };
        }

        private @Nullable AnnotationVisitor note(String annotation, String member) {
            if (!annotation.equals(descriptor)) {
                return null;
            } else if (flag == null) {
                annotated.add(member);
                return null;
            }
            return new AnnotationVisitor(SpringAsmInfo.ASM_VERSION) {
                @Override
                public void visit(String element, Object value) {
                    if (element.equals(flag) && value.equals(true)) {
                        annotated.add(member);
                    }
                }
            };
        }
    }
}
