package dev.fencing.runtime.spring;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;

/**
 * Finds each {@code @FencedJob} that belongs to another release. It uses plain reflection, because Spring ignores an
 * annotation that lacks a required value, and the method would then run without its lease.
 */
final class OutdatedJobs {

    private OutdatedJobs() {}

    /** Returns the type's implementations of such methods, each with its problem and the remedy. */
    static Map<Method, String> among(Set<Method> methods, Class<?> type) {
        Map<Method, String> problems = new LinkedHashMap<>();
        for (Method method : methods) {
            Optional<String> problem = annotationOn(method).flatMap(annotation -> problem(annotation, method));
            if (problem.isPresent()) {
                Method implementation = AopUtils.getMostSpecificMethod(method, type);
                // An override may replace the annotation of a library that cannot be compiled again.
                if (implementation.equals(method)
                        || annotationOn(implementation).isEmpty()) {
                    problems.putIfAbsent(implementation, problem.get());
                }
            }
        }
        return problems;
    }

    private static Optional<Annotation> annotationOn(Method method) {
        return Stream.of(method.getDeclaredAnnotations())
                .filter(annotation -> annotation.annotationType().getName().equals(JobMethods.ANNOTATION))
                .findFirst();
    }

    private static Optional<String> problem(Annotation annotation, Method method) {
        Method transactions = ClassUtils.getMethodIfAvailable(annotation.annotationType(), "transactions");
        if (transactions == null || transactions.getDefaultValue() != null) {
            return Optional.of("fencing-annotations is older than the runtime, and its defaults can lose work."
                    + " Give it the version of fencing-runtime-core.");
        }
        try {
            AnnotationUtils.validateAnnotation(annotation);
            return Optional.empty();
        } catch (IllegalStateException incomplete) {
            return Optional.of(method.getDeclaringClass().getName()
                    + " was compiled with another release of fencing-annotations, and must state transactions."
                    + " Compile it again with transactions = FencedJob.Transactions.ONE to run the method in one"
                    + " transaction, as it did without that attribute, or with EACH to keep its own transactions.");
        }
    }
}
