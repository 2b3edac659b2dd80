package dev.fencing.code.resolve;

import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks into the JDK that runs the check, so that imports on demand of its classes resolve without a class path. */
public final class PlatformClasses {

    private static final Map<String, Optional<Set<String>>> STATIC_METHODS = new ConcurrentHashMap<>();

    private static final Map<String, Optional<Set<String>>> INSTANCE_METHODS = new ConcurrentHashMap<>();

    private PlatformClasses() {}

    /** Returns the names of the static methods of a top-level class; nothing if the JDK has no such class. */
    static Optional<Set<String>> staticMethods(String type) {
        return type.startsWith("java.")
                ? STATIC_METHODS.computeIfAbsent(type, key -> load(key, true))
                : Optional.empty();
    }

    /** The same for its public instance methods. */
    public static Optional<Set<String>> instanceMethods(String type) {
        return type.startsWith("java.")
                ? INSTANCE_METHODS.computeIfAbsent(type, key -> load(key, false))
                : Optional.empty();
    }

    private static Optional<Set<String>> load(String name, boolean isStatic) {
        try {
            Class<?> type = Class.forName(name, false, ClassLoader.getPlatformClassLoader());
            if (!Modifier.isPublic(type.getModifiers())) {
                return Optional.empty();
            }
            return Optional.of(Stream.of(type.getMethods())
                    .filter(each -> Modifier.isStatic(each.getModifiers()) == isStatic)
                    .map(each -> each.getName())
                    .collect(Collectors.toSet()));
        } catch (ClassNotFoundException | LinkageError e) {
            return Optional.empty();
        }
    }
}
