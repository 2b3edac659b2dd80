package dev.fencing.run.check.read;

import dev.fencing.input.file.ReportPath;
import dev.fencing.input.format.TextFile;
import dev.fencing.input.java.FileRelations;
import dev.fencing.input.java.JavaFile;
import dev.fencing.input.java.JavaSources;
import dev.fencing.input.java.ProjectClassPath;
import dev.fencing.input.java.SharedTrees;
import dev.fencing.input.names.NameSettings;
import dev.fencing.java.JavaProgram;
import dev.fencing.java.jobs.execution.RuntimePresence;
import dev.fencing.java.jobs.execution.XmlPools;
import dev.fencing.java.program.declarations.AbsentTables;
import dev.fencing.java.program.declarations.MappedTables;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.run.check.sources.JavaSourceCheck;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sqlrules.parse.SqlParser;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Modules whose Java sources are analysed together, so that paths are followed from any of them into any other. */
public final class Program implements AutoCloseable {

    private final List<LoadedModule> own;
    private final List<LoadedModule> read;
    private final ModuleRelations relations;
    private final DeclaredNames names;
    private final SharedTrees trees;
    private final Map<String, LoadedModule> moduleOfFile = new HashMap<>();
    private final Map<LoadedModule, Program> otherUsers = new HashMap<>();
    private @Nullable ProjectClassPath classPath;
    private @Nullable JavaSources sources;
    private @Nullable JavaSourceCheck sourceCheck;
    private @Nullable Declarations annotated;

    /**
     * @param own the modules that are judged in this program, if they are checked at all
     * @param read these, and the other modules whose sources they may call or be called by
     */
    Program(
            List<LoadedModule> own,
            List<LoadedModule> read,
            ModuleRelations relations,
            DeclaredNames names,
            SharedTrees trees) {
        this.trees = trees;
        this.names = names;
        this.own = List.copyOf(own);
        this.read = read;
        this.relations = relations;
    }

    List<LoadedModule> own() {
        return own;
    }

    public List<LoadedModule> read() {
        return read;
    }

    public List<LoadedModule> checked() {
        return own.stream().filter(each -> each.module().checked()).toList();
    }

    /** Returns the modules that a run of the whole build checks. Findings are the same, whichever are selected. */
    public List<LoadedModule> judged() {
        return own.stream().filter(each -> each.module().isJudged()).toList();
    }

    /** Returns the options that all its own modules share: the root, the dialect and the front end. */
    public CheckConfig config() {
        return own.get(0).config();
    }

    /** Returns the databases for which any of the modules has a production driver. */
    public List<String> drivers() {
        return read.stream()
                .flatMap(each -> each.config().declaring().drivers().stream())
                .distinct()
                .sorted()
                .toList();
    }

    public String tableGroup() {
        return own.get(0).module().tableGroup();
    }

    public boolean servesTests() {
        return relations.servesTests(own.get(0));
    }

    /** Returns the tables that annotations declare in the modules that it reads. */
    public Declarations annotated() {
        if (annotated == null) {
            annotated = read.stream().anyMatch(LoadedModule::mayDeclareTables)
                    ? sources().declared()
                    : Declarations.none();
        }
        return annotated;
    }

    /** Parses the sources. An excluded file is treated like one of an unchecked module: it is known, but not judged. */
    public JavaSources sources() {
        if (sources == null) {
            Set<String> judged = new HashSet<>();
            for (LoadedModule module : judged()) {
                Set<String> excluded = module.overrides().excludedPaths();
                module.inputs().sources().stream()
                        .map(TextFile::path)
                        .filter(path -> !excluded.contains(path))
                        .forEach(judged::add);
            }
            Map<String, JavaFile> files = new LinkedHashMap<>();
            for (LoadedModule module : read) {
                for (TextFile file : module.inputs().sources()) {
                    String path = path(module, file);
                    files.putIfAbsent(path, new JavaFile(path, file.text()));
                    moduleOfFile.putIfAbsent(path, module);
                }
            }
            classPath = new ProjectClassPath(read.stream()
                    .map(each -> each.config().declaring())
                    .flatMap(each -> Stream.concat(each.built().stream(), each.others().stream()))
                    .distinct()
                    .toList());
            sources = JavaSources.read(
                    files.values().stream()
                            .filter(file -> judged.contains(file.path()))
                            .toList(),
                    files.values().stream()
                            .filter(file -> !judged.contains(file.path()))
                            .toList(),
                    read.stream()
                            .flatMap(each -> each.inputs().mapped().stream())
                            .toList(),
                    read.stream()
                            .flatMapToInt(each -> each.config().release().stream())
                            .max(),
                    classPath,
                    SqlParser.forDialect(config().dialect(), drivers()),
                    new FileRelations(
                            ofFiles((user, used) -> relations.withUsed(user).contains(used)),
                            ofFiles(relations::runTogether),
                            path -> Optional.ofNullable(moduleOfFile.get(path)),
                            this::isCalledElsewhere),
                    trees);
            configure(sources.program());
        }
        return sources;
    }

    /** Tells the analysis what the settings and migrations of the modules say. */
    private void configure(JavaProgram java) {
        ProgramIndex index = java.index();
        MappedTables.configure(index, names.prefixes(), names::isInSchema);
        java.disableOpenInView(this::disablesOpenInView);
        List<NameSettings> settings =
                read.stream().map(each -> each.inputs().names()).toList();
        new XmlPools(Set.copyOf(settings.stream()
                        .flatMap(each -> each.xmlPools().stream())
                        .toList()))
                .applyTo(index);
        new RuntimePresence(this::applicationWithoutRuntime).applyTo(index);
        new AbsentTables(names::repairIfAbsent).applyTo(index);
        List<List<String>> primaryPools =
                settings.stream().flatMap(each -> each.primaryPools().stream()).toList();
        if (!primaryPools.isEmpty()) {
            java.configureDynamicPools(
                    primaryPools.stream().flatMap(List::stream).toList());
        }
    }

    /** Returns the check of the sources, which remembers its last run. */
    public JavaSourceCheck sourceCheck() {
        if (sourceCheck == null) {
            sourceCheck = new JavaSourceCheck(sources());
        }
        return sourceCheck;
    }

    /** Names the libraries that the analysis has failed to read. */
    public List<String> libraryWarnings() {
        return classPath == null ? List.of() : classPath.warnings();
    }

    /** Returns the path of a source of any module, as the reports of this program show it. */
    public String path(LoadedModule module, TextFile file) {
        return module.config().root().equals(config().root())
                ? file.path()
                : ReportPath.of(config().root(), file.file());
    }

    /**
     * A shared module is judged with only one of the applications that have classes of the same name. A method that
     * another of them calls is no entry point.
     */
    private boolean isCalledElsewhere(FileRelations.Callers callers) {
        LoadedModule home = moduleOfFile.get(callers.path());
        if (home == null || !own.contains(home)) {
            return false;
        }
        for (LoadedModule user : relations.withUsers(home)) {
            boolean isOtherApplication = !read.contains(user)
                    && !relations.servesTests(user)
                    && user.module().tableGroup().equals(tableGroup());
            // Parsing a module is slow, so its text is searched first.
            if (isOtherApplication
                    && user.mentions(callers.name())
                    && callers.types().stream().anyMatch(user::mentions)
                    && callers.areIn().test(sourcesOf(user))) {
                return true;
            }
        }
        return false;
    }

    /** The application may be judged in another program, so this one need not have read it. */
    private Optional<String> applicationWithoutRuntime(String file) {
        return Stream.ofNullable(moduleOfFile.get(file))
                .flatMap(home -> relations.withUsers(home).stream())
                .filter(user -> user.module().lacksRuntime() && relations.isDeployed(user))
                // Parsing a module is slow, so its text is searched first.
                .filter(user -> relations.withUsed(user).stream().anyMatch(LoadedModule::mayStartBoot))
                .filter(user -> sourcesOf(user).isBootApplication())
                .map(LoadedModule::name)
                .findFirst();
    }

    private JavaSources sourcesOf(LoadedModule user) {
        Program program = otherUsers.computeIfAbsent(
                user,
                key -> new Program(
                        List.of(user), List.copyOf(relations.withUsed(user)), relations, names, new SharedTrees()));
        return program.sources();
    }

    /** It is not known whose settings win, so all modules that have any must agree. */
    private boolean disablesOpenInView(String file) {
        LoadedModule home = moduleOfFile.get(file);
        List<NameSettings> settings = read.stream()
                .filter(each -> home == null || each.equals(home) || relations.runTogether(home, each))
                .map(each -> each.inputs().names())
                .filter(NameSettings::boot)
                .toList();
        return !settings.isEmpty() && settings.stream().allMatch(NameSettings::disablesOpenInView);
    }

    /** A compiled class has no module, and is related to all. */
    private BiPredicate<String, String> ofFiles(BiPredicate<LoadedModule, LoadedModule> relation) {
        return (one, other) -> {
            LoadedModule first = moduleOfFile.get(one);
            LoadedModule second = moduleOfFile.get(other);
            return first == null || second == null || first.equals(second) || relation.test(first, second);
        };
    }

    /** Frees the analyses and the class path. The syntax trees stay until the next program is parsed. */
    @Override
    public void close() {
        otherUsers.values().forEach(Program::close);
        otherUsers.clear();
        sources = null;
        sourceCheck = null;
        if (classPath != null) {
            classPath.close();
            classPath = null;
        }
    }
}
