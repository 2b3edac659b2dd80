package dev.fencing.runtime.spring;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;

/**
 * The methods of a class that {@code @NonJobWriter} covers. They are read from class files, because the annotation is
 * not retained at run time and its jar may be absent.
 */
record NonJobMethods(boolean wholeClass, Set<String> signatures) {

    private static final String ANNOTATION = "Ldev/fencing/annotations/NonJobWriter;";
    private static final String CLASS = "";

    static NonJobMethods of(Class<?> type) {
        Set<String> annotated = new HashSet<>();
        collect(type, annotated);
        for (Class<?> outer = type.getEnclosingClass(); outer != null; outer = outer.getEnclosingClass()) {
            if (read(outer).contains(CLASS)) {
                annotated.add(CLASS);
            }
        }
        return new NonJobMethods(annotated.remove(CLASS), Set.copyOf(annotated));
    }

    boolean isEmpty() {
        return !wholeClass && signatures.isEmpty();
    }

    boolean covers(Method method) {
        return wholeClass || signatures.contains(method.getName() + Type.getMethodDescriptor(method));
    }

    private static void collect(Class<?> type, Set<String> annotated) {
        annotated.addAll(read(type));
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .forEach(parent -> collect(parent, annotated));
    }

    private static Set<String> read(Class<?> type) {
        Set<String> annotated = new HashSet<>();
        try (InputStream content =
                type.getClassLoader() == null ? null : type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
            byte[] bytes = content == null ? new byte[0] : content.readAllBytes();
            if (new String(bytes, StandardCharsets.ISO_8859_1).contains(ANNOTATION)) {
                new ClassReader(bytes).accept(new Collector(annotated), ClassReader.SKIP_CODE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the annotations of " + type.getName(), e);
        }
        return annotated;
    }

    private static final class Collector extends ClassVisitor {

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
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
            return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
                @Override
                public @Nullable AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
                    return note(annotation, name + descriptor);
                }
            };
        }

        private @Nullable AnnotationVisitor note(String annotation, String member) {
            if (annotation.equals(ANNOTATION)) {
                annotated.add(member);
            }
            return null;
        }
    }
}
