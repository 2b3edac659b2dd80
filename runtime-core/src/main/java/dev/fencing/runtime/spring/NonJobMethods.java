package dev.fencing.runtime.spring;

import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Set;
import org.springframework.asm.Type;

/**
 * The methods of a class that {@code @NonJobWriter} covers. They are read from class files, because the annotation is
 * not retained at run time.
 */
record NonJobMethods(boolean wholeClass, Set<String> signatures) {

    private static final ClassFileAnnotation ANNOTATION =
            new ClassFileAnnotation("dev.fencing.annotations.NonJobWriter");

    static NonJobMethods of(Class<?> type) {
        Set<String> annotated = new HashSet<>(ANNOTATION.inHierarchy(type));
        for (Class<?> outer = type.getEnclosingClass(); outer != null; outer = outer.getEnclosingClass()) {
            if (ANNOTATION.in(outer).contains(ClassFileAnnotation.CLASS)) {
                annotated.add(ClassFileAnnotation.CLASS);
            }
        }
        return new NonJobMethods(annotated.remove(ClassFileAnnotation.CLASS), Set.copyOf(annotated));
    }

    boolean isEmpty() {
        return !wholeClass && signatures.isEmpty();
    }

    boolean covers(Method method) {
        return wholeClass || signatures.contains(method.getName() + Type.getMethodDescriptor(method));
    }
}
