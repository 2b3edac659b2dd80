package dev.fencing.code.kotlin;

import dev.fencing.code.classpath.ClassFile;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The state that all classes of one Kotlin file share while they are decompiled. */
final class Unit {

    /** Bounds the work on a file, because default arguments and lambdas are copied to each of their uses. */
    private static final int MAX_INSTRUCTIONS = 2_000_000;

    private static final int MAX_DEPTH = 60;

    private final KotlinClasses classes;
    private final KotlinSource source;
    private final String fileName;
    private final Map<String, String> imports = new TreeMap<>();
    private final Map<String, Integer> names = new HashMap<>();
    private int instructions;
    private int depth;

    Unit(KotlinClasses classes, KotlinSource source, String fileName) {
        this.classes = classes;
        this.source = source;
        this.fileName = fileName;
    }

    KotlinClasses classes() {
        return classes;
    }

    KotlinSource source() {
        return source;
    }

    /** Whether the line numbers of a class refer to this file. */
    boolean contains(ClassFile file) {
        return file.sourceFile().equals(fileName);
    }

    /** Returns the simple name of an annotation if that is free, because the analysis searches texts for such names. */
    String imported(String type) {
        String simple = type.substring(type.lastIndexOf('.') + 1);
        return !simple.equals(type)
                        && imports.computeIfAbsent(simple, key -> type).equals(type)
                ? simple
                : type;
    }

    String imports() {
        return imports.values().stream().map(type -> "import " + type + ";\n").collect(Collectors.joining());
    }

    /** Returns a name that no other variable of the current member has. */
    String newName(String wanted) {
        String name = KotlinClasses.identifier(wanted);
        int count = names.merge(name, 1, Integer::sum);
        return count == 1 ? name : name + "$" + count;
    }

    void beginMember() {
        if (depth == 0) {
            names.clear();
        }
    }

    /** Runs the decompilation of some instructions, inside that of others. */
    <T> T nested(int size, Supplier<T> work) {
        instructions += size;
        if (instructions > MAX_INSTRUCTIONS || depth >= MAX_DEPTH) {
            throw new IllegalArgumentException("code that is too large or too deeply nested");
        }
        depth++;
        try {
            return work.get();
        } finally {
            depth--;
        }
    }
}
