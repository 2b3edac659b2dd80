package dev.fencing.runtime.spring;

import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;

/**
 * The methods of a class that {@code @NonJobWriter} covers. They are read from class files, because the annotation is
 * not retained at run time.
 *
 * @param background those whose annotation has {@code background = true}
 */
record NonJobMethods(Set<String> declared, Set<String> background) {

    private static final String NAME = "dev.fencing.annotations.NonJobWriter";
    private static final ClassFileAnnotation ANY = new ClassFileAnnotation(NAME);
    private static final ClassFileAnnotation BACKGROUND = new ClassFileAnnotation(NAME, "background");

    static NonJobMethods of(Class<?> type) {
        Set<String> declared = members(ANY, type);
        return new NonJobMethods(declared, declared.isEmpty() ? Set.of() : members(BACKGROUND, type));
    }

    /** Returns the tables that the annotations on and around a class name. */
    static Stream<String> tables(Class<?> type) {
        return Stream.of(
                        Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass),
                        Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getEnclosingClass),
                        ClassUtils.getAllInterfacesForClassAsSet(type).stream())
                .flatMap(types -> types)
                .flatMap(declaring -> ANY.usesIn(declaring).stream())
                .flatMap(use -> use.values("tables").stream());
    }

    boolean isEmpty() {
        return declared.isEmpty();
    }

    boolean covers(Method method) {
        return contains(declared, method);
    }

    boolean runsInBackground(Method method) {
        return !background.isEmpty() && contains(background, method);
    }

    private static boolean contains(Set<String> members, Method method) {
        return members.contains(ClassFileAnnotation.CLASS)
                || members.contains(method.getName() + Type.getMethodDescriptor(method));
    }

    private static Set<String> members(ClassFileAnnotation annotation, Class<?> type) {
        Set<String> annotated = new HashSet<>(annotation.inHierarchy(type));
        for (Class<?> outer = type.getEnclosingClass(); outer != null; outer = outer.getEnclosingClass()) {
            if (annotation.in(outer).contains(ClassFileAnnotation.CLASS)) {
                annotated.add(ClassFileAnnotation.CLASS);
            }
        }
        return Set.copyOf(annotated);
    }
}
