package dev.fencing.run.migration;

import dev.fencing.input.Inputs;
import dev.fencing.input.file.ReportPath;
import dev.fencing.input.java.JavaFile;
import dev.fencing.input.java.JavaSources;
import dev.fencing.run.check.complete.ForeignDeclarations;
import dev.fencing.run.check.read.Build;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.check.read.Program;
import dev.fencing.sqlrules.check.UnreadPart;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what may declare a table and has not been read. */
final class UnreadDeclarations {

    private static final Pattern SOURCE = Pattern.compile(".*\\.(?:java|kt|groovy|scala)");
    private static final Pattern BUILD_FILE =
            Pattern.compile("pom\\.xml|maven\\.config|gradle\\.properties|.*\\.gradle(?:\\.kts)?");

    /** Each has a declaration as its group, and otherwise matches a comment or a string, in which none counts. */
    private static final Pattern ANNOTATION =
            Pattern.compile("(?s)/\\*.*?\\*/|//[^\\n]*+|\"[^\"\\n]*+\"|(@[\\w.]*(?:Fenced|Claim)Table)\\b");

    private static final Pattern OPTION = Pattern.compile(
            "(?s)<!--.*?-->|(?://|#)[^\\n]*+|(?<!/|/fencing\\.)\\b(tables|claimTables)(?:>\\s*+(?!</)\\S|\\s*+(?:\\+?=|<<)|\\.(?:set|add))");

    private final Set<Path> roots = new TreeSet<>();
    private final Set<Path> read = new HashSet<>();
    private final List<String> unread = new ArrayList<>();

    UnreadDeclarations(Build build) {
        for (LoadedModule module : build.modules()) {
            Inputs inputs = module.inputs();
            roots.add(module.config().root().toAbsolutePath().normalize());
            inputs.sources()
                    .forEach(file -> read.add(file.file().toAbsolutePath().normalize()));
            // Parsed apart, because the build ignores the syntax errors of excluded files and unchecked modules.
            List<JavaFile> declaring = inputs.sources().stream()
                    .filter(file -> declares(ANNOTATION, file.text()))
                    .map(file -> new JavaFile(file.path(), file.text()))
                    .toList();
            unread.addAll(JavaSources.read(
                            declaring, List.of(), List.of(), module.config().release())
                    .unreadable());
            unread.addAll(module.config().declaring().unresolved());
            inputs.unread().stream()
                    .map(UnreadPart::path)
                    .filter(path -> path.endsWith(".java") && !inputs.texts().containsKey(path))
                    .forEach(unread::add);
        }
        for (Program program : build.programs()) {
            for (LoadedModule module : program.read()) {
                ForeignDeclarations.in(
                                module.inputs(),
                                build.declarations(program),
                                module.config().frontEnd())
                        .findings()
                        .forEach(finding -> unread.add(finding.path()));
            }
        }
    }

    /** Returns an input of the build that could not be read. */
    Optional<String> inInputs() {
        return unread.stream().findFirst();
    }

    /**
     * Returns the files that are no input of this run, such as the sources of a project that the settings leave out.
     *
     * @param mayName whether the text of a build file may name the table. Its option may apply only under a condition.
     */
    List<String> elsewhere(Predicate<String> mayName) {
        List<String> found = new ArrayList<>();
        for (Path root : roots) {
            try {
                Files.walkFileTree(root, new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                        return Stream.of("src/test", ".git", "node_modules", "META-INF")
                                        .anyMatch(folder::endsWith)
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                        if (!read.contains(file) && Files.isRegularFile(file) && declares(file, mayName)) {
                            found.add(ReportPath.of(root, file));
                        }
                        return FileVisitResult.CONTINUE;
                    }
                });
            } catch (IOException e) {
                found.add(String.valueOf(e.getMessage()));
            }
        }
        return found.stream().sorted().toList();
    }

    private static boolean declares(Path file, Predicate<String> mayName) throws IOException {
        String name = String.valueOf(file.getFileName());
        boolean isSource = SOURCE.matcher(name).matches();
        String text = isSource || BUILD_FILE.matcher(name).matches()
                ? Files.readString(file, StandardCharsets.ISO_8859_1)
                : "";
        return text.contains("fencing")
                && (isSource ? declares(ANNOTATION, text) : declares(OPTION, text) && mayName.test(text));
    }

    private static boolean declares(Pattern declaration, String text) {
        return declaration.matcher(text).results().anyMatch(found -> found.group(1) != null);
    }
}
