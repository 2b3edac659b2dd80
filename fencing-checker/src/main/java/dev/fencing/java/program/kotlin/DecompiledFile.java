package dev.fencing.java.program.kotlin;

import dev.fencing.java.program.classpath.ClassFile;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/**
 * The classes of one Kotlin file as Java source.
 *
 * @param positions for offsets in that source, the offset in the Kotlin file of the code that begins there
 * @param unread the methods of which only the calls are listed, each with the reason
 * @param calls how many calls were written, and how many each rule has dropped
 */
public record DecompiledFile(
        String java, NavigableMap<Integer, Integer> positions, List<String> unread, Map<String, Integer> calls) {

    /**
     * Decompiles the classes of a file. Throws a {@link RuntimeException} if it does not understand their declarations.
     *
     * @param own the classes that were compiled from the file
     * @param isCalledFromJava whether Java code may call a function of this name
     * @param isJava whether a text parses; it is asked about each method
     */
    public static DecompiledFile of(
            String name,
            String text,
            List<ClassFile> own,
            KotlinClasses classes,
            Predicate<String> isCalledFromJava,
            Predicate<String> isJava) {
        DecompilationUnit unit = new DecompilationUnit(classes, new KotlinSource(text), name, isJava);
        String types = own.stream()
                .filter(each -> isDeclared(classes, each)
                        && classes.outer(each.name())
                                .filter(outer -> !classes.isAnonymous(outer))
                                .isEmpty())
                .map(each -> new ClassDecompiler(unit, each, 0).named(own, isCalledFromJava))
                .collect(Collectors.joining());
        String packageName = own.stream()
                .map(ClassFile::name)
                .filter(each -> each.contains("."))
                .map(each -> "package " + classes.type(each.substring(0, each.lastIndexOf('.'))) + ";\n")
                .findFirst()
                .orElse("");
        return withoutMarks(TextMarks.finished(packageName + unit.imports() + types), unit);
    }

    /** Returns the offset in the Kotlin file for one in the Java source. */
    public int position(int offset) {
        return Optional.ofNullable(positions.floorEntry(offset))
                .map(Map.Entry::getValue)
                .orElse(0);
    }

    /** Whether a class has a declaration of its own in the source. */
    static boolean isDeclared(KotlinClasses classes, ClassFile type) {
        return !classes.isAnonymous(type.name())
                && !type.name().endsWith("$DefaultImpls")
                && !type.name().endsWith("$WhenMappings");
    }

    private static DecompiledFile withoutMarks(String marked, DecompilationUnit unit) {
        StringBuilder java = new StringBuilder();
        NavigableMap<Integer, Integer> positions = new TreeMap<>();
        int done = 0;
        for (Matcher mark = TextMarks.POSITION.matcher(marked); mark.find(); done = mark.end()) {
            positions.put(java.append(marked, done, mark.start()).length(), Integer.parseInt(mark.group(1)));
        }
        return new DecompiledFile(
                java.append(marked, done, marked.length()).toString(),
                Collections.unmodifiableNavigableMap(positions),
                unit.unread(),
                unit.ledger().totals());
    }
}
