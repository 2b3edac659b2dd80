package dev.fencing.java.program.resolve;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks into the JDK that runs the check, so that imports on demand of its classes resolve without a class path. */
public final class PlatformClasses {

    private record Key(String type, boolean isStatic) {}

    private static final Map<Key, Optional<Map<String, List<Method>>>> METHODS = new ConcurrentHashMap<>();

    private PlatformClasses() {}

    /** Returns the names of the static methods of a top-level class; nothing if the JDK has no such class. */
    static Optional<Set<String>> staticMethods(String type) {
        return methods(type, true).map(Map::keySet);
    }

    /** The same for its public instance methods. */
    public static Optional<Set<String>> instanceMethods(String type) {
        return methods(type, false).map(Map::keySet);
    }

    /** Returns the erased parameters of each public instance method with a name. */
    public static List<List<StaticType>> parameters(String type, String name) {
        return methods(type, false).orElse(Map.of()).getOrDefault(name, List.of()).stream()
                .map(method -> Stream.of(method.getParameterTypes())
                        .map(each -> StaticType.of(each.getTypeName().replace('$', '.')))
                        .toList())
                .toList();
    }

    private static Optional<Map<String, List<Method>>> methods(String type, boolean isStatic) {
        return type.startsWith("java.")
                ? METHODS.computeIfAbsent(new Key(type, isStatic), PlatformClasses::load)
                : Optional.empty();
    }

    private static Optional<Map<String, List<Method>>> load(Key key) {
        try {
            Class<?> type = Class.forName(key.type(), false, ClassLoader.getPlatformClassLoader());
            if (!Modifier.isPublic(type.getModifiers())) {
                return Optional.empty();
            }
            return Optional.of(Stream.of(type.getMethods())
                    .filter(each -> Modifier.isStatic(each.getModifiers()) == key.isStatic())
                    .collect(Collectors.groupingBy(Method::getName)));
        } catch (ClassNotFoundException | LinkageError e) {
            return Optional.empty();
        }
    }
}
