package dev.fencing.input.java;

import dev.fencing.java.JavaProgram;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.program.declarations.TableDeclarations;
import dev.fencing.java.program.resolve.ClasspathLookup;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.values.Callee;
import dev.fencing.sql.tables.DeclarationException;
import dev.fencing.sql.tables.Declarations;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The tables that a module's annotations declare, found without parsing the whole module.
 *
 * @param unparsable files that may declare a table and cannot be parsed, each as {@code path:line: reason}
 * @param unknownConstants constants that the declarations use and that no source defines
 */
public record SourceDeclarations(Declarations tables, List<String> unparsable, List<String> unknownConstants) {

    private static final Pattern DECLARES = Pattern.compile("@[\\w.\\s]*\\b(FencedTable|ClaimTable)\\b");
    private static final Pattern DEFINES_CONSTANT = Pattern.compile("\\bString\\s+\\p{javaJavaIdentifierPart}+\\s*=");
    private static final Pattern IDENTIFIER = Pattern.compile("\\p{javaJavaIdentifierPart}+");

    /**
     * Parses the files that declare tables, and the files that their constants and class literals lead to.
     *
     * @param named returns the visible source files with a given class name, those of dependencies included
     * @throws DeclarationException if a declaration is invalid
     */
    public static SourceDeclarations in(
            Stream<JavaFile> files, Function<String, List<JavaFile>> named, OptionalInt release) {
        Worklist<JavaFile> pending =
                Worklist.of(files.filter(SourceDeclarations::declares).toList());
        Set<String> identifiers = new HashSet<>();
        SourceParser parser = new SourceParser(release);
        List<SourceFile> parsed = new ArrayList<>();
        List<String> unparsable = new ArrayList<>();
        for (JavaFile file : pending) {
            SourceParser.Parsed result = parser.parse(file);
            if (result instanceof SourceParser.Parsed.Read read) {
                parsed.add(read.file());
            } else if (result instanceof SourceParser.Parsed.Unreadable broken && declares(file)) {
                long line = 1
                        + file.text()
                                .chars()
                                .limit(broken.offset())
                                .filter(c -> c == '\n')
                                .count();
                unparsable.add(file.path() + ":" + line + ": " + broken.why());
            }
            if (declares(file) || DEFINES_CONSTANT.matcher(file.text()).find()) {
                IDENTIFIER
                        .matcher(file.text())
                        .results()
                        .map(MatchResult::group)
                        .filter(identifiers::add)
                        .flatMap(name -> named.apply(name).stream())
                        .forEach(pending::add);
            }
        }
        MissingConstants missing = new MissingConstants();
        JavaProgram module = JavaProgram.of(parsed, missing);
        // Indexing evaluates entity mappings too; only what the declarations use is of interest.
        missing.names.clear();
        Declarations tables = TableDeclarations.in(module.index());
        return new SourceDeclarations(tables, List.copyOf(unparsable), List.copyOf(missing.names));
    }

    private static boolean declares(JavaFile file) {
        String text = file.text();
        return (text.contains("FencedTable") || text.contains("ClaimTable"))
                && DECLARES.matcher(text).find();
    }

    /** An empty class path that records which constants were looked up. */
    private static final class MissingConstants implements ClasspathLookup {

        private final Set<String> names = new TreeSet<>();

        @Override
        public Optional<String> constant(String type, String field) {
            names.add(type + "." + field);
            return Optional.empty();
        }

        @Override
        public List<Callee> methods(String type, String name, int arguments) {
            return List.of();
        }

        @Override
        public List<String> supertypes(String type) {
            return List.of();
        }

        @Override
        public Optional<TypeDeclaration> mapped(String type) {
            return Optional.empty();
        }
    }
}
