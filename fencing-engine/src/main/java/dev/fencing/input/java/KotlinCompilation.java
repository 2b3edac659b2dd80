package dev.fencing.input.java;

import dev.fencing.java.program.classpath.ClassFile;
import dev.fencing.java.program.kotlin.DecompiledFile;
import dev.fencing.java.program.kotlin.KotlinClasses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The class files that Kotlin's compiler has written for a build. They are read when the first is needed. */
public final class KotlinCompilation {

    private static final Pattern PACKAGE = Pattern.compile("(?m)^[ \\t]*+package\\s++([^;\\s]++)");
    private static final Pattern DECLARATION =
            Pattern.compile("(?m)^[^/*\\n]*?\\b(?:class|interface|object|fun|va[lr])\\s");

    /** What is known of the code of a Kotlin file. */
    public sealed interface Result {}

    /** Its code as Java source. {@code positions} gives the offset in the Kotlin file for one in that source. */
    public record Decompiled(String java, IntUnaryOperator positions) implements Result {}

    /** The file has no classes, or they are older than it. */
    public record Uncompiled() implements Result {}

    /** Its classes are not understood. The reason is a phrase without a full stop. */
    public record Unreadable(String why) implements Result {}

    private record Compiled(ClassFile type, Path file, FileTime time) {}

    private final List<Path> folders;
    private final Map<String, List<Compiled>> bySource = new HashMap<>();
    private final List<Path> damaged = new ArrayList<>();
    private final Set<Path> searched = new HashSet<>();
    private final Map<List<Path>, KotlinClasses> classes = new HashMap<>();

    /** @param folders the class folders of all modules */
    public KotlinCompilation(List<Path> folders) {
        this.folders = folders;
    }

    /**
     * Decompiles a Kotlin file.
     *
     * @param own the class folders of its module
     * @param isFresh whether the build tool has made sure that the classes are current
     * @param isCalledFromJava whether Java code may call a function of this name
     */
    public Result decompile(
            Path file, String text, List<Path> own, boolean isFresh, Predicate<String> isCalledFromJava) {
        String name = String.valueOf(file.getFileName());
        String in = PACKAGE.matcher(text)
                .results()
                .findFirst()
                .map(found -> found.group(1).replace("`", "") + ".")
                .orElse("");
        try {
            KotlinClasses all = classes(own);
            List<Compiled> compiled = bySource.getOrDefault(in + name, List.of()).stream()
                    .filter(each -> own.stream().anyMatch(each.file()::startsWith))
                    .filter(each -> mayDeclare(text, each.type().name()))
                    .toList();
            Optional<Path> broken = damaged.stream()
                    .filter(each -> own.stream().anyMatch(each::startsWith))
                    .findFirst();
            FileTime changed = Files.getLastModifiedTime(file);
            // A class that is older than the file is left over from a declaration that the file no longer has.
            List<Compiled> newer = compiled.stream()
                    .filter(each -> each.time().compareTo(changed) >= 0)
                    .toList();
            if (broken.isPresent()) {
                return new Unreadable(broken.get().getFileName() + " is damaged");
            } else if (compiled.isEmpty() ? DECLARATION.matcher(text).find() : !isFresh && newer.isEmpty()) {
                return new Uncompiled();
            } else if (text.contains("JvmMultifileClass")
                    && compiled.stream()
                            .filter(each -> each.type().name().endsWith("Kt"))
                            .flatMap(each -> each.type().methods().stream())
                            .anyMatch(each -> isCalledFromJava.test(each.name()))) {
                return new Unreadable("Java's calls of a multifile class are not followed");
            }
            List<ClassFile> current = (newer.isEmpty() ? compiled : newer)
                    .stream().map(Compiled::type).toList();
            DecompiledFile result = DecompiledFile.of(name, text, current, all, isCalledFromJava, any -> true);
            if (!isJava(result.java())) {
                // Only now is it worth parsing each method, to find the one at fault.
                result = DecompiledFile.of(name, text, current, all, isCalledFromJava, KotlinCompilation::isJava);
                if (!isJava(result.java())) {
                    return new Unreadable("its declarations have no equivalent in Java");
                }
            }
            return new Decompiled(result.java(), result::position);
        } catch (IOException | RuntimeException | StackOverflowError e) {
            // One file must not cost the others their check, nor pass in silence.
            return new Unreadable("reading them failed with " + e);
        }
    }

    /**
     * Two files of one package can have the same name. A class also names the file of an inline function if it was
     * copied from there.
     */
    private static boolean mayDeclare(String text, String type) {
        String topLevel = type.substring(type.lastIndexOf('.') + 1).split("\\$", -1)[0];
        return !type.contains("$$inlined$") && (topLevel.endsWith("Kt") || text.contains(topLevel));
    }

    private static boolean isJava(String text) {
        return !(new SourceParser(OptionalInt.of(17)).parse(new JavaFile("A.java", text))
                instanceof SourceParser.Parsed.Unreadable);
    }

    /** Maven leaves a moved class in its old module, so a module's own classes come first, and then the newest. */
    private KotlinClasses classes(List<Path> own) throws IOException {
        for (Path folder : folders) {
            if (!searched.contains(folder) && Files.isDirectory(folder)) {
                try (Stream<Path> files = Files.walk(folder)) {
                    files.filter(each -> each.toString().endsWith(".class"))
                            .sorted()
                            .forEach(this::read);
                }
            }
            searched.add(folder);
        }
        return classes.computeIfAbsent(
                own,
                key -> new KotlinClasses(bySource.values().stream()
                        .flatMap(List::stream)
                        .sorted(Comparator.comparing(
                                        (Compiled each) -> each.type().name())
                                .thenComparing(each -> own.stream().noneMatch(each.file()::startsWith))
                                .thenComparing(Compiled::time, Comparator.reverseOrder()))
                        .map(Compiled::type)
                        .toList()));
    }

    private void read(Path file) {
        try {
            ClassFile type = new ClassFile(Files.readAllBytes(file));
            String source = type.sourceFile();
            if (!source.endsWith(".kt")) {
                return;
            }
            String in = type.name().substring(0, type.name().lastIndexOf('.') + 1);
            bySource.computeIfAbsent(in + source, key -> new ArrayList<>())
                    .add(new Compiled(type, file, Files.getLastModifiedTime(file)));

        } catch (IOException | RuntimeException e) {
            damaged.add(file);
        }
    }
}
