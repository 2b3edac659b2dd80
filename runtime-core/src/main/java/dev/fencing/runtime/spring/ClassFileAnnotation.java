package dev.fencing.runtime.spring;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;

/**
 * Finds an annotation by reading class files. Reflection does not see an annotation that lacks runtime retention, or
 * whose jar is absent.
 */
final class ClassFileAnnotation {

    /** The entry that means that the class itself is annotated, in a set of annotated methods. */
    static final String CLASS = "";

    private final String name;
    private final String descriptor;
    private final @Nullable String flag;
    private final Map<Class<?>, Set<String>> cache = new ConcurrentReferenceHashMap<>();

    ClassFileAnnotation(String name) {
        this(name, null);
    }

    /** @param flag an element that must be true for the annotation to count */
    ClassFileAnnotation(String name, @Nullable String flag) {
        this.name = name;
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

    /** Returns each use of the annotation on a class or on the methods that it declares. */
    List<StoredAnnotation> usesIn(Class<?> type) {
        try (InputStream content =
                type.getClassLoader() == null ? null : type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
            byte[] bytes = content == null ? new byte[0] : content.readAllBytes();
            if (!new String(bytes, StandardCharsets.ISO_8859_1).contains(descriptor)) {
                return List.of();
            }
            return StoredAnnotation.allIn(new ClassReader(bytes)).stream()
                    .filter(use -> use.type().equals(name) && (flag == null || use.isTrue(flag)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the annotations of " + type.getName(), e);
        }
    }

    private Set<String> read(Class<?> type) {
        return usesIn(type).stream().map(StoredAnnotation::member).collect(Collectors.toUnmodifiableSet());
    }
}
