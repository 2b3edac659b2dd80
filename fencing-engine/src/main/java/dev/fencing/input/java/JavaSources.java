package dev.fencing.input.java;

import dev.fencing.finding.FileRange;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.JavaPlace;
import dev.fencing.finding.Rule;
import dev.fencing.java.JavaProgram;
import dev.fencing.java.checks.jobs.JobEffects;
import dev.fencing.java.checks.mappers.MapperMethods;
import dev.fencing.java.jobs.counters.SharedCounters;
import dev.fencing.java.jobs.execution.RuntimePresence;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.declarations.FencedWriteTables;
import dev.fencing.java.program.declarations.MappedTables;
import dev.fencing.java.program.declarations.TableDeclarations;
import dev.fencing.java.program.resolve.ClasspathLookup;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.MappedClass;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.context.EpochCounters;
import dev.fencing.sqlrules.parse.SqlParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Java source files of a program. The types that they use need not be found.
 *
 * <p>A file that cannot be parsed is a finding, because nothing is known of what it writes.
 */
public final class JavaSources {

    private final List<SourceFile> read;
    private final Set<String> others;
    private final List<Finding> unreadable;
    private final JavaProgram module;
    private final Optional<SourceParser> parser;

    private JavaSources(
            List<SourceFile> read,
            Set<String> others,
            List<Finding> unreadable,
            JavaProgram module,
            Optional<SourceParser> parser) {
        this.parser = parser;
        this.others = others;
        this.read = List.copyOf(read);
        this.unreadable = List.copyOf(unreadable);
        this.module = module;
    }

    /**
     * Parses files. Never throws for a file: what cannot be parsed is among the {@link #syntaxErrors}.
     *
     * @param others files that are excluded or belong to other modules: their contents are known, but not checked
     * @param mapped what mapping files say of their classes
     * @param release the Java version that the files are written in, if it is known
     */
    public static JavaSources read(
            List<JavaFile> files, List<JavaFile> others, List<MappedClass> mapped, OptionalInt release) {
        return read(
                files,
                others,
                mapped,
                release,
                new ProjectClassPath(List.of()),
                SqlParser.detectingDialect(),
                FileRelations.ONE_MODULE,
                new SharedTrees());
    }

    /** The same for the files of several modules, with a class path, and a parser with the configured SQL dialect. */
    public static JavaSources read(
            List<JavaFile> files,
            List<JavaFile> others,
            List<MappedClass> mapped,
            OptionalInt release,
            ProjectClassPath classPath,
            SqlParser sql,
            FileRelations modules,
            SharedTrees trees) {
        List<JavaFile> sources = Stream.concat(files.stream(), others.stream()).toList();
        // Loading the parser is a visible part of a run that checks only SQL.
        Optional<SourceParser> parser = sources.isEmpty() ? Optional.empty() : Optional.of(trees.parser(release));
        List<SourceParser.Parsed> results =
                parser.map(each -> each.parseOnDemand(sources)).orElse(List.of());
        List<SourceFile> read = new ArrayList<>();
        List<Finding> unreadable = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            SourceParser.Parsed parsed = results.get(i);
            if (parsed instanceof SourceParser.Parsed.Read done) {
                read.add(done.file());
            } else if (parsed instanceof SourceParser.Parsed.Unreadable not) {
                unreadable.add(unparsable(files.get(i).path(), not));
            }
        }
        List<SourceFile> all = new ArrayList<>(read);
        for (SourceParser.Parsed other : results.subList(files.size(), results.size())) {
            if (other instanceof SourceParser.Parsed.Read done) {
                all.add(done.file());
            }
        }
        return new JavaSources(
                read,
                others.stream().map(JavaFile::path).collect(Collectors.toSet()),
                unreadable,
                JavaProgram.of(all, all.isEmpty() ? ClasspathLookup.none() : classPath.open(), mapped, sql, modules),
                parser);
    }

    /** Returns the files that are checked. */
    public List<SourceFile> files() {
        return read;
    }

    /** Returns the paths of the files that are only known. */
    public Set<String> others() {
        return others;
    }

    public JavaProgram program() {
        return module;
    }

    public ProgramIndex index() {
        return module.index();
    }

    /** Returns a copy in which every premise is granted. Its results must not be used as a verdict. */
    public JavaSources assumingAll() {
        return new JavaSources(read, others, unreadable, module.assumingAll(), parser);
    }

    /** Returns the paths of each group of checked files that declare the same class. Calls reach only the first. */
    public List<List<String>> namesakes() {
        return read.stream()
                .flatMap(file -> file.types().stream().map(type -> Map.entry(type.qualifiedName(), file.path())))
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, TreeMap::new, Collectors.mapping(Map.Entry::getValue, Collectors.toList())))
                .values()
                .stream()
                .map(paths -> paths.stream().distinct().toList())
                .filter(paths -> paths.size() > 1)
                .toList();
    }

    /** Whether the sources import a library that has no model, and there is no class path to tell what it does. */
    public boolean lacksClassPath() {
        return module.lacksClassPath();
    }

    /** Returns the paths of the files that could not be parsed. The list is complete after they have been checked. */
    public List<String> unreadable() {
        return syntaxErrors().stream().map(Finding::path).toList();
    }

    /** Returns a finding for each of those files. */
    public List<Finding> syntaxErrors() {
        List<Finding> errors = new ArrayList<>(unreadable);
        for (SourceFile file : read) {
            lateFailure(file).ifPresent(errors::add);
        }
        return errors;
    }

    /** Whether no syntax error has shown so far in a file, whose method bodies are parsed on demand. */
    public boolean isParsed(SourceFile file) {
        return lateFailure(file).isEmpty();
    }

    /** Returns the finding for a file whose check has failed. */
    public static Finding unchecked(SourceFile file, String why) {
        return unparsable(file.path(), new SourceParser.Parsed.Unreadable(0, why));
    }

    private Optional<Finding> lateFailure(SourceFile file) {
        return parser.flatMap(each -> each.lateFailure(new JavaFile(file.path(), file.text())))
                .map(failure -> unparsable(file.path(), failure));
    }

    /**
     * The tables that the files declare.
     *
     * @throws DeclarationException if a declaration cannot be understood; the message is one sentence
     */
    public Declarations declared() {
        return TableDeclarations.in(index());
    }

    /** The tables that {@code @FencedWrite} annotations name, whether they are declared or not. */
    public Set<TableName> fencedWrites() {
        return FencedWriteTables.in(index());
    }

    /** The methods of interfaces and where they stand, by fully qualified name: a mapper file may hold their text. */
    public Map<String, JavaPlace> mapperMethods() {
        return MapperMethods.in(index());
    }

    /** Returns the qualified names of the types that are checked, rather than only known. */
    public Set<String> checkedTypes() {
        return MapperMethods.types(read);
    }

    /** Returns the shared counters that the sources name. */
    public EpochCounters counters(Declarations declarations) {
        return SharedCounters.in(index(), declarations);
    }

    /** Returns the shared counters that the sources pass to the runtime. */
    public List<String> runtimeCounters() {
        return SharedCounters.ofRuntime(index());
    }

    /** Returns the shared counter of each job table that the sources build with one. */
    public Map<String, String> jobTableCounters() {
        return SharedCounters.ofJobTables(index());
    }

    public boolean isBootApplication() {
        return RuntimePresence.isApplication(index());
    }

    /** Returns the warnings about declarations on classes whose own table is not certain. */
    public List<String> doubts() {
        return MappedTables.doubts(index(), true);
    }

    /** Returns the tables of the entities and repositories. */
    public Stream<TableName> mappedTables() {
        return MappedTables.in(index());
    }

    /** Describes each call by which a job has an effect outside the database. */
    public List<String> effects() {
        return JobEffects.in(index()).stream()
                .map(each -> each.path() + ":" + each.line() + ": " + each.call() + " in " + each.caller())
                .toList();
    }

    private static Finding unparsable(String path, SourceParser.Parsed.Unreadable failure) {
        return Finding.of(
                Rule.UnparsableSql,
                new FileRange(path, failure.offset(), failure.offset()),
                Optional.empty(),
                "This file cannot be parsed as Java and was not checked: " + failure.why() + ".",
                Fix.of(failure.fix()));
    }

    /** Whether a checked file calls a method. */
    boolean calls(Member method) {
        return CallGraph.of(index()).callers(method).stream()
                .anyMatch(site -> !others.contains(site.caller().in().file().path()));
    }
}
