package dev.fencing.runtime.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

/**
 * An annotation as a class file stores it, without the defaults of its elements.
 *
 * @param member a method's name and descriptor, or {@link ClassFileAnnotation#CLASS}
 */
record StoredAnnotation(String type, String member, MultiValueMap<String, String> elements) {

    /** Returns the annotations of a class and its methods, including repeated ones. */
    static List<StoredAnnotation> allIn(ClassReader file) {
        List<StoredAnnotation> all = new ArrayList<>();
        file.accept(new Collector(all), ClassReader.SKIP_CODE);
        return all;
    }

    List<String> values(String element) {
        return elements.getOrDefault(element, List.of());
    }

    boolean isTrue(String element) {
        return values(element).contains("true");
    }

    private static final class Collector extends ClassVisitor {

        private final List<StoredAnnotation> all;

        Collector(List<StoredAnnotation> all) {
            super(SpringAsmInfo.ASM_VERSION);
            this.all = all;
        }

        @Override
        public AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
            return add(annotation, ClassFileAnnotation.CLASS);
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] exceptions) {
            return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
                @Override
                public AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
                    return add(annotation, name + type);
                }
            };
        }

        private AnnotationVisitor add(String descriptor, String member) {
            MultiValueMap<String, String> elements = new LinkedMultiValueMap<>();
            all.add(new StoredAnnotation(Type.getType(descriptor).getClassName(), member, elements));
            return new AnnotationVisitor(SpringAsmInfo.ASM_VERSION) {
                private String array = "";

                @Override
                public void visit(@Nullable String element, Object value) {
                    elements.add(Objects.requireNonNullElse(element, array), value.toString());
                }

                @Override
                public AnnotationVisitor visitArray(String element) {
                    array = element;
                    return this;
                }

                @Override
                public AnnotationVisitor visitAnnotation(@Nullable String element, String nested) {
                    return add(nested, member);
                }
            };
        }
    }
}
