package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.Returns;

/**
 * The JDK collections that hold bind values, listed so that wildcard imports resolve, and the methods that return
 * strings.
 */
final class JavaUtil {

    static final String CARRIER = "java.lang.ScopedValue.Carrier";

    private static final String UTIL = "java.util.";
    private static final String TEXT = "java.lang.String";

    static final Library LIBRARY = Library.named("java.util")
            .types(
                    UTIL + "Map",
                    UTIL + "HashMap",
                    UTIL + "LinkedHashMap",
                    UTIL + "TreeMap",
                    UTIL + "concurrent.ConcurrentHashMap",
                    UTIL + "List",
                    UTIL + "ArrayList",
                    UTIL + "LinkedList",
                    UTIL + "Set",
                    UTIL + "Collection",
                    UTIL + "Collections",
                    UTIL + "Arrays",
                    UTIL + "Objects",
                    UTIL + "Optional",
                    UTIL + "OptionalLong",
                    UTIL + "StringJoiner",
                    UTIL + "stream.Stream")
            .method(new Returns("java.lang.Object[]"), "toArray")
            .types(UTIL + "stream.Gatherer", UTIL + "stream.Gatherers")
            .types("java.lang.ScopedValue", CARRIER)
            .method(new Returns(CARRIER), "where")
            .types(UTIL + "Arrays")
            .method(new Operation.IgnoresSql(), "toString", "deepToString", "hashCode", "equals")
            .types("java.lang.StringBuilder", "java.lang.StringBuffer")
            .method(new Returns("java.lang.StringBuilder"), "append", "insert", "delete*", "replace")
            .types(TEXT)
            .method(
                    new Returns(TEXT),
                    "concat",
                    "formatted",
                    "repeat",
                    "replace*",
                    "strip*",
                    "substring",
                    "toLowerCase",
                    "toUpperCase",
                    "trim")
            .build();

    private JavaUtil() {}
}
