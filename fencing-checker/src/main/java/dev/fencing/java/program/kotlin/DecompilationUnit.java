package dev.fencing.java.program.kotlin;

import dev.fencing.java.program.classpath.ClassFile;
import dev.fencing.java.program.classpath.ClassFile.Declared;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The state that all classes of one Kotlin file share while they are decompiled. */
final class DecompilationUnit {

    /** Bounds the work on a file, because default arguments and lambdas are copied to each of their uses. */
    private static final int MAX_INSTRUCTIONS = 2_000_000;

    private static final int MAX_DEPTH = 60;

    private final KotlinClasses classes;
    private final KotlinSource source;
    private final String fileName;
    private final Map<String, String> imports = new TreeMap<>();
    private final Map<String, Integer> names = new HashMap<>();
    private final CallLedger ledger = new CallLedger();
    private final List<String> unread = new ArrayList<>();
    private final Predicate<String> isJava;
    private int instructions;
    private int depth;

    DecompilationUnit(KotlinClasses classes, KotlinSource source, String fileName, Predicate<String> isJava) {
        this.isJava = isJava;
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

    CallLedger ledger() {
        return ledger;
    }

    List<String> unread() {
        return List.copyOf(unread);
    }

    /** Returns the statements of a method, or only its calls if they are not understood or do not reconcile. */
    String body(Declared method, InitializerFacts construction, Supplier<String> decompile) {
        if (depth > 0) {
            // The method of an object expression is a part of the member around it.
            return decompile.get();
        }
        ledger.clear();
        try {
            String statements = decompile.get();
            String all = construction.moved() + statements;
            ledger.reconcile(all);
            if (!isJava.test("class A { A() {\n"
                    + TextMarks.POSITION.matcher(TextMarks.finished(all)).replaceAll("") + "} }")) {
                throw new IllegalArgumentException("code that has no equivalent in Java");
            }
            return statements;
        } catch (RuntimeException | StackOverflowError e) {
            String why =
                    e instanceof IllegalArgumentException ? String.valueOf(e.getMessage()) : "code that caused " + e;
            unread.add(method.ref().owner() + "." + method.name() + ": " + why);
            construction.clear();
            return new UnreadBody(classes).source(method, why);
        }
    }

    void beginMember() {
        if (depth == 0) {
            names.clear();
        }
    }

    /** Decompiles a nested body, within the size and depth limits. */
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
