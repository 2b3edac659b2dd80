package dev.fencing.javac;

import com.sun.tools.javac.code.Symbol;
import com.sun.tools.javac.code.Symbol.ClassSymbol;
import com.sun.tools.javac.code.Type;
import com.sun.tools.javac.code.Types;
import com.sun.tools.javac.model.JavacElements;
import com.sun.tools.javac.util.Context;
import dev.fencing.java.JavaProgram;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.claims.SkippedSources;
import dev.fencing.java.program.classpath.ClassSignatures;
import dev.fencing.java.program.declarations.TableDeclarations;
import dev.fencing.java.program.resolve.ClasspathLookup;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.DeclarationException;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.ElementKind;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardLocation;

/**
 * The classes of this module that an incremental compilation keeps. The build tool deletes the classes of changed and
 * removed sources first, so the annotations of those that remain are current.
 */
final class RetainedClasses implements SkippedSources.Classes {

    private final SearchPaths paths;
    private final JavacElements elements;
    private final Types types;
    private final boolean hasSourcePath;
    private final Set<String> compiledSources = new HashSet<>();
    private final List<ClassFileNames> candidates = new ArrayList<>();
    private final Map<String, Set<ClassFileNames>> users = new HashMap<>();
    private final Map<String, Boolean> contained = new HashMap<>();

    RetainedClasses(Context context, List<SourceFile> compiled) throws IOException {
        this.paths = new SearchPaths(context.get(JavaFileManager.class));
        this.elements = JavacElements.instance(context);
        this.types = Types.instance(context);
        this.hasSourcePath = !paths.of(StandardLocation.SOURCE_PATH).isEmpty();
        Set<String> compiledTypes = new HashSet<>();
        for (SourceFile file : compiled) {
            compiledSources.add(sourceName(file.packageName(), file.path()));
            file.types().forEach(type -> compiledTypes.add(type.qualifiedName()));
        }
        for (Path output : paths.of(StandardLocation.CLASS_OUTPUT)) {
            for (Path path : ClassFileNames.below(output)) {
                ClassFileNames file = ClassFileNames.read(output, path);
                if (!compiledTypes.contains(file.topLevelName())) {
                    candidates.add(file);
                }
            }
        }
    }

    /** The tables that their annotations declare, and those of their superclasses. */
    Declarations declarations(ClasspathLookup classPath) {
        List<SourceFile> signatures = matching(file -> file.usesAnnotation("FencedTable")
                        || file.usesAnnotation("ClaimTable")
                        || file.usesAnnotation("Entity"))
                .flatMap(file -> signature(file).stream())
                .toList();
        return TableDeclarations.in(JavaProgram.of(signatures, classPath).index());
    }

    List<String> entities() {
        return matching(ClassFileNames::mayBeEntity)
                .map(ClassFileNames::qualifiedName)
                .toList();
    }

    /**
     * Returns the enums as sources without a text, because a statement is judged by the status that it binds. An enum
     * with an interface is left out, so that the bodies of its methods are still looked for in its class file.
     */
    List<SourceFile> enums() {
        List<SourceFile> enums = new ArrayList<>();
        for (ClassFileNames file :
                skipped(each -> each.hasName("java/lang/Enum")).toList()) {
            type(file.qualifiedName())
                    .filter(type -> type.getKind() == ElementKind.ENUM
                            && type.getInterfaces().isEmpty())
                    .map(ClassSignatures::ofEnum)
                    .ifPresent(type -> enums.add(
                            new SourceFile(file.name(), "", file.packageName(), List.of(), List.of(), List.of(type))));
        }
        return enums;
    }

    boolean hasClaimStatements() {
        return matching(file -> file.usesAnnotation("ClaimStatement")).findAny().isPresent();
    }

    /** Whether javac has been given only some of the module's Java files. */
    boolean hasSkippedSources() {
        return skipped(file -> true).findAny().isPresent();
    }

    @Override
    public boolean contains(String type) {
        return contained.computeIfAbsent(
                type,
                key -> skipped(file -> file.qualifiedName().equals(type))
                        .findAny()
                        .isPresent());
    }

    @Override
    public boolean mayUse(String type) {
        return !usersOf(type).isEmpty();
    }

    @Override
    public boolean mayUse(String type, String member) {
        return usersOf(type).stream().anyMatch(file -> file.hasName(member));
    }

    /**
     * Fails if a retained class may write a table that it was not checked for. SQL names a table without depending on
     * the class that declares it, so build tools see no reason to recompile the writer.
     *
     * @param before the declarations of the previous compilation
     */
    void requireCheckedFor(Declarations now, Declarations before) {
        Set<FencedTable> fenced = Set.copyOf(before.fenced());
        Set<ClaimTable> claims = Set.copyOf(before.claims());
        now.fenced().stream().filter(table -> !fenced.contains(table)).forEach(table -> requireUnused(table.name()));
        now.claims().stream().filter(table -> !claims.contains(table)).forEach(table -> requireUnused(table.name()));
    }

    private void requireUnused(TableName table) {
        matching(file -> file.mentions(table)).findFirst().ifPresent(file -> {
            throw new DeclarationException("The declaration of " + table + " is new or changed, but this incremental"
                    + " compilation skips " + file.topLevelName() + ", which mentions it: run a clean build once.");
        });
    }

    private Set<ClassFileNames> usersOf(String type) {
        return users.computeIfAbsent(
                type, key -> type(type).map(this::findUsers).orElse(Set.of()));
    }

    /** A call names the declared type of its receiver, which can be a supertype or a subtype. */
    private Set<ClassFileNames> findUsers(ClassSymbol type) {
        Set<Symbol> receivers = new HashSet<>(Worklist.closure(
                List.of(type),
                next -> naming(next)
                        .flatMap(file -> type(file.qualifiedName()).stream())
                        .filter(each -> each.isSubClass(type, types))));
        for (Type supertype : types.closure(type.type)) {
            // Nearly every class names some of the JDK's types.
            if (!supertype.tsym.flatName().toString().startsWith("java.")) {
                receivers.add(supertype.tsym);
            }
        }
        return receivers.stream().flatMap(this::naming).collect(Collectors.toSet());
    }

    private Stream<ClassFileNames> naming(Symbol type) {
        String name = type.flatName().toString().replace('.', '/');
        return skipped(file -> file.hasName(name));
    }

    /** Kotlin's classes are in the output folder of a full compilation too. */
    private Stream<ClassFileNames> skipped(Predicate<ClassFileNames> wanted) {
        return matching(file -> wanted.test(file)
                && !file.hasName("Lkotlin/Metadata;")
                && !file.name().endsWith("-info"));
    }

    private Stream<ClassFileNames> matching(Predicate<ClassFileNames> wanted) {
        return candidates.stream().filter(wanted).filter(this::isCurrent);
    }

    /** A class is a leftover if its source file is gone, or is being compiled and no longer defines it. */
    private boolean isCurrent(ClassFileNames file) {
        String source = type(file.topLevelName())
                .map(type -> type.sourcefile)
                .map(recorded -> sourceName(file.packageName(), recorded.getName()))
                .orElse(file.topLevelName());
        try {
            return !compiledSources.contains(source)
                    && (!hasSourcePath
                            || paths.find(StandardLocation.SOURCE_PATH, source, JavaFileObject.Kind.SOURCE)
                                    .isPresent());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<SourceFile> signature(ClassFileNames file) {
        if (file.isPackageInfo()) {
            return Optional.ofNullable(elements.getPackageElement(file.packageName()))
                    .map(found -> new SourceFile(
                            file.name(),
                            "",
                            file.packageName(),
                            ClassSignatures.annotations(found),
                            List.of(),
                            List.of()));
        }
        return type(file.qualifiedName())
                .or(() -> type(file.name()))
                .map(found -> new SourceFile(
                        file.name(), "", file.packageName(), List.of(), List.of(), List.of(ClassSignatures.of(found))));
    }

    private Optional<ClassSymbol> type(String name) {
        return Optional.ofNullable(elements.getTypeElement(name));
    }

    /** Returns {@code shop.Stock} for a file {@code Stock.java} in the package {@code shop}. */
    private static String sourceName(String packageName, String path) {
        String file = path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
        String name = file.endsWith(".java") ? file.substring(0, file.lastIndexOf('.')) : file;
        return packageName.isEmpty() ? name : packageName + "." + name;
    }
}
