package dev.fencing.runtime.spring;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ReflectionUtils;

/** Finds the {@code @FencedJob} methods of a class. */
final class JobMethods {

    /** The annotation is read by name, because the runtime does not depend on its jar. */
    static final String ANNOTATION = "dev.fencing.annotations.FencedJob";

    private static final ClassFileAnnotation IN_CLASS_FILES = new ClassFileAnnotation(ANNOTATION);
    private static final Map<Class<?>, Set<Method>> CACHE = new ConcurrentReferenceHashMap<>();

    private JobMethods() {}

    /**
     * Returns the implementations of the annotated methods, including inherited, private and {@linkplain #outdated
     * outdated} ones.
     *
     * @throws IllegalStateException if the annotation's jar is absent, so that reflection cannot see the annotation
     */
    static Set<Method> of(Class<?> type) {
        return CACHE.computeIfAbsent(ClassUtils.getUserClass(type), JobMethods::find);
    }

    /** Returns the methods whose annotation cannot be used, each with its problem and the remedy. */
    static Map<Method, String> outdated(Class<?> type) {
        Class<?> declared = ClassUtils.getUserClass(type);
        return OutdatedJobs.among(declaredAndInherited(declared), declared);
    }

    private static Set<Method> find(Class<?> type) {
        if (!ClassUtils.isPresent(ANNOTATION, type.getClassLoader())) {
            if (!IN_CLASS_FILES.inHierarchy(type).isEmpty()) {
                throw new IllegalStateException(
                        type.getName() + " has a @FencedJob method, which would run unfenced,"
                                + " because fencing-annotations is missing at run time. Give that dependency the compile scope.");
            }
            return Set.of();
        }
        Set<Method> candidates = declaredAndInherited(type);
        Set<Method> methods =
                new LinkedHashSet<>(OutdatedJobs.among(candidates, type).keySet());
        for (Method method : candidates) {
            if (MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
                    .isPresent(ANNOTATION)) {
                methods.add(AopUtils.getMostSpecificMethod(method, type));
            }
        }
        return methods;
    }

    private static Set<Method> declaredAndInherited(Class<?> type) {
        Set<Method> methods = new LinkedHashSet<>();
        try {
            ReflectionUtils.doWithMethods(type, methods::add, ReflectionUtils.USER_DECLARED_METHODS);
            // For a class, that leaves out the abstract methods of its interfaces.
            for (Class<?> implemented : ClassUtils.getAllInterfacesForClassAsSet(type)) {
                ReflectionUtils.doWithMethods(
                        implemented,
                        methods::add,
                        ReflectionUtils.USER_DECLARED_METHODS.and(method -> !Modifier.isStatic(method.getModifiers())));
            }
        } catch (IllegalStateException unloadable) {
            // Reflection fails if a method's signature names a missing class, such as a library's optional dependency.
            // That matters only if the class has a @FencedJob method.
            if (!IN_CLASS_FILES.inHierarchy(type).isEmpty()) {
                throw unloadable;
            }
        }
        return methods;
    }
}
