package dev.fencing.java.libraries;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The library types at which a write can start, and those of their methods that start none. Any other method of such a
 * type either has an {@link Operation}, or is assumed to write the tables and entities that it receives. So a method
 * that a later version of a library adds is reported instead of missed.
 */
public final class EntryTypes {

    private static final Set<String> OF_OBJECT = Set.of("equals", "hashCode", "toString", "getClass", "clone");

    /** The names of the methods that start no write, by type. A final star is a wildcard. */
    private static final Map<String, Set<String>> LISTED = parse(NonWritingMethods.BY_TYPE);

    private EntryTypes() {}

    public static Set<String> all() {
        return LISTED.keySet();
    }

    public static boolean isOne(String qualifiedType) {
        return LISTED.containsKey(qualifiedType);
    }

    /** Whether a method of an entry type is listed as starting no write. */
    public static boolean cannotWrite(String qualifiedType, String method) {
        Set<String> listed = LISTED.getOrDefault(qualifiedType, Set.of());
        if (listed.contains(method) || OF_OBJECT.contains(method)) {
            return true;
        }
        for (int end = 1; end <= method.length(); end++) {
            if (listed.contains(method.substring(0, end) + "*")) {
                return true;
            }
        }
        return false;
    }

    private static Map<String, Set<String>> parse(String text) {
        Map<String, Set<String>> byType = new HashMap<>();
        for (String paragraph : text.split("\n\n", -1)) {
            List<String> types = new ArrayList<>();
            List<String> methods = new ArrayList<>();
            paragraph
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .flatMap(line -> List.of(line.split(" ", -1)).stream())
                    .forEach(word -> (word.contains(".") ? types : methods).add(word));
            types.forEach(
                    type -> byType.computeIfAbsent(type, any -> new HashSet<>()).addAll(methods));
        }
        return Map.copyOf(byType);
    }
}
