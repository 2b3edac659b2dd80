package dev.fencing.javac;

import com.google.errorprone.ErrorProneFlags;
import com.google.errorprone.VisitorState;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.tools.javac.api.JavacTrees;
import com.sun.tools.javac.api.MultiTaskListener;
import com.sun.tools.javac.comp.AttrContext;
import com.sun.tools.javac.comp.Enter;
import com.sun.tools.javac.comp.Env;
import com.sun.tools.javac.comp.Modules;
import com.sun.tools.javac.comp.Todo;
import com.sun.tools.javac.model.JavacElements;
import com.sun.tools.javac.model.JavacTypes;
import com.sun.tools.javac.tree.JCTree;
import com.sun.tools.javac.util.Context;
import com.sun.tools.javac.util.JCDiagnostic;
import com.sun.tools.javac.util.Log;
import dev.fencing.baseline.BaselineException;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.FenceChoice;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.finding.SetUpStep;
import dev.fencing.finding.Severity;
import dev.fencing.java.JavaChecker;
import dev.fencing.java.JavaProgram;
import dev.fencing.java.PartialView;
import dev.fencing.java.claims.AssumptionTrial;
import dev.fencing.java.claims.SkippedSources;
import dev.fencing.java.flow.models.generated.GeneratedRepositories;
import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.program.classpath.ClassPath;
import dev.fencing.java.program.declarations.MappedTables;
import dev.fencing.java.program.declarations.TableDeclarations;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.ClasspathLookup;
import dev.fencing.java.program.resolve.ModuleGraph;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.tables.DeclarationException;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.Naming;
import dev.fencing.sqlrules.allowance.ExplainedFinding;
import dev.fencing.sqlrules.parse.SqlParser;
import dev.fencing.sqlrules.result.PrintedFixes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.lang.model.element.ModuleElement;
import javax.tools.JavaFileManager;
import javax.tools.StandardLocation;
import org.jspecify.annotations.Nullable;

/**
 * One run of javac: the declared tables and the findings of each file, shared by all checks. It lives in javac's own
 * context and is gone with it.
 */
final class Compilation implements TaskListener {

    /** Their findings say that a caller, a lock, a value or a declaration was not found, which other code may have. */
    private static final Set<Rule> NEED_WHOLE_BUILD = Set.of(
            Rule.IneffectiveDeclaration,
            Rule.RepeatedKey,
            Rule.UnfencedInsert,
            Rule.UnlockedRead,
            Rule.UnverifiableEpoch,
            Rule.UnverifiableSql);

    private static final Context.Key<Compilation> KEY = new Context.Key<>();
    private static final String NO_TABLES = "No table is declared, so no write is checked."
            + " Declare one with @FencedTable or -XepOpt:Fencing:Tables=inventory."
            + " The survey (mvn fencing:survey) finds your job tables and what your jobs write.";

    private final Context context;
    private final SourcePositions positions;
    private final Symbols symbols;
    private final LeftToPlugin left = new LeftToPlugin();
    private final PrintedFixes printed = new PrintedFixes();
    private final UnknownDialect unknownDialect = new UnknownDialect(left);
    private final FenceChoice fences = new FenceChoice();
    private final Set<CompilationUnitTree> units = Collections.newSetFromMap(new IdentityHashMap<>());
    private final IdentityHashMap<CompilationUnitTree, List<Finding>> findings = new IdentityHashMap<>();
    private final IdentityHashMap<CompilationUnitTree, SourceFile> attributed = new IdentityHashMap<>();
    private Optional<JavaChecker> checker = Optional.empty();
    private Optional<CompilerTrial> trial = Optional.empty();
    private CompilerBaseline baseline = CompilerBaseline.none();
    private @Nullable List<Path> outputs;

    /** Empty in a build of one module, which keeps all its errors. */
    private Optional<PartialView> others = Optional.empty();

    /** Empty if all files of the module are compiled. */
    private Optional<SkippedSources> skipped = Optional.empty();

    /** Whether only the plugin can read which pool of dynamic-datasource is the primary one. */
    private boolean hasUnreadPools;

    private Compilation(Context context) {
        this.context = context;
        this.positions = JavacTrees.instance(context).getSourcePositions();
        this.symbols = new Symbols(context);
    }

    static Compilation of(VisitorState state) {
        Compilation known = state.context.get(KEY);
        if (known != null) {
            return known;
        }
        Compilation made = new Compilation(state.context);
        state.context.put(KEY, made);
        MultiTaskListener.instance(state.context).add(made);
        return made;
    }

    LeftToPlugin left() {
        return left;
    }

    CompilerBaseline baseline() {
        return baseline;
    }

    /** Adds the assumptions and the other fence that would settle a finding which no baseline accepts. */
    ExplainedFinding explained(Finding finding, CompilationUnitTree unit) {
        ExplainedFinding tried = new ExplainedFinding(finding, List.of());
        if (trial.isPresent() && AssumptionTrial.mayExplain(finding)) {
            tried = unlessItFails(unit, () -> trial.orElseThrow().explain(finding))
                    .orElse(tried);
        }
        return new ExplainedFinding(fences.apply(tried.finding()), tried.offers());
    }

    /** Returns the fix to print for a finding, without the steps that earlier ones have printed. */
    Optional<String> fix(Finding finding, CompilationUnitTree unit) {
        // javac sees no migrations and no other module, so only a missing runtime shows that the set-up is missing.
        boolean lacksSetUp = others.isEmpty() && finding.fix().setUp().contains(SetUpStep.RUNTIME);
        long line = unit.getLineMap().getLineNumber(finding.start());
        return printed.next(
                lacksSetUp ? finding : finding.advising(finding.fix().needing(Set.of())), line);
    }

    @Override
    public void finished(TaskEvent event) {
        if (event.getKind() == TaskEvent.Kind.COMPILATION) {
            left.note().ifPresent(this::note);
            printed.setUp().ifPresent(this::note);
        }
    }

    /** Returns all findings in a file, including suppressed ones. */
    List<Finding> findings(CompilationUnitTree unit, VisitorState state) {
        List<Finding> known = findings.get(unit);
        if (known == null) {
            known = unlessItFails(unit, () -> isSkipped(unit, state)).orElse(true) ? List.of() : check(unit, state);
            findings.put(unit, known);
        }
        return known;
    }

    /** Tests may write fenced tables freely. */
    private boolean isSkipped(CompilationUnitTree unit, VisitorState state) throws IOException {
        if (CompilerOptions.checksTests(state.errorProneOptions().getFlags())) {
            return false;
        } else if (state.errorProneOptions().isTestOnlyTarget()) {
            return true;
        }
        if (outputs == null) {
            outputs = new SearchPaths(context.get(JavaFileManager.class)).of(StandardLocation.CLASS_OUTPUT);
        }
        return outputs.stream().anyMatch(output -> TestCompilations.isTest(output, unit.getSourceFile()));
    }

    private List<Finding> check(CompilationUnitTree unit, VisitorState state) {
        if (units.add(unit)) {
            begin(unit, state);
        }
        if (checker.isEmpty()) {
            return List.of();
        }
        JavaChecker known = checker.get();
        return unlessItFails(unit, () -> {
                    SourceFile file = attributed.computeIfAbsent(unit, this::sourceFile);
                    CheckResult result = known.check(file);
                    // Code that javac does not see may already use the predicate.
                    if (others.isEmpty() && skipped.isEmpty()) {
                        known.offerFences(fences, result.findings());
                    }
                    List<Finding> found = others.map(each -> left.remaining(result, file, each))
                            .orElseGet(result::findings);
                    List<Finding> own = unknownDialect.remaining(skipped.map(each -> left.remaining(found, file, each))
                            .orElse(found));
                    return hasUnreadPools ? left.withoutPools(own) : own;
                })
                .orElse(List.of());
    }

    /** Reads all files that are compiled together, before the first of them is checked. */
    private void begin(CompilationUnitTree unit, VisitorState state) {
        for (Env<AttrContext> entered : Enter.instance(context).getEnvs()) {
            units.add(entered.toplevel);
        }
        // Under the simple compile policy every tree has its types by now, and need not be converted again.
        boolean allAttributed = Todo.instance(context).isEmpty();
        List<SourceFile> files = new ArrayList<>();
        for (CompilationUnitTree each : units) {
            unlessItFails(
                            each,
                            () -> allAttributed ? attributed.computeIfAbsent(each, this::sourceFile) : sourceFile(each))
                    .ifPresent(files::add);
        }
        checker = files.size() < units.size() ? Optional.empty() : unlessItFails(unit, () -> checker(files, state));
    }

    private JavaChecker checker(List<SourceFile> files, VisitorState state) throws IOException {
        // In an order that does not change from run to run.
        List<SourceFile> sorted =
                files.stream().sorted(Comparator.comparing(SourceFile::path)).toList();
        SearchPaths paths = new SearchPaths(context.get(JavaFileManager.class));
        IndexedDependencies dependencies = IndexedDependencies.read(paths.dependencies());
        RetainedClasses retained = new RetainedClasses(context, sorted);
        ClasspathLookup classPath = new ClassPath(
                JavacElements.instance(context),
                Optional.<ModuleElement>ofNullable(Modules.instance(context).getDefaultModule())
                        .filter(ModuleElement::isUnnamed),
                JavacTypes.instance(context),
                Stream.concat(retained.entities().stream(), dependencies.entities().stream())
                        .toList(),
                retained.hasClaimStatements(),
                name -> true,
                paths::classFile,
                paths::classesBelow);
        CompilerSettings settings = CompilerSettings.read(paths);
        Naming naming = CompilerNaming.of(classPath, settings);
        List<SourceFile> withEnums =
                Stream.concat(sorted.stream(), retained.enums().stream()).toList();
        ErrorProneFlags flags = state.errorProneOptions().getFlags();
        SqlParser parser = CompilerOptions.sqlParser(flags, paths.dependencies())
                .orElseGet(() -> new SqlParser(unknownDialect::read));
        JavaProgram module = JavaProgram.of(withEnums, classPath, List.of(), parser, ModuleGraph.ONE_MODULE);
        ProgramIndex program = module.index();
        MappedTables.configure(program, naming.prefixes(), table -> false);
        if (settings.disablesOpenInView()) {
            module.disableOpenInView(file -> true);
        }
        Declarations own = TableDeclarations.in(program)
                .and(retained.declarations(classPath))
                .and(CompilerOptions.declared(flags));
        Declarations all = naming.apply(dependencies.tables().and(own), List.of());
        unknownDialect.declare(all, Entities.of(program));
        Supplier<CompilerBaseline> baselines = () -> CompilerBaseline.load(
                flags.get(CompilerOptions.BASELINE),
                flags.get(CompilerOptions.ROOT),
                sorted.stream().map(each -> URI.create(each.path())).toList(),
                all);
        baseline = baselines.get();
        IndexFiles index = new IndexFiles(context, paths);
        index.previouslyChecked().ifPresent(before -> retained.requireCheckedFor(all, before));
        index.write(own, all);
        // Sources that javac loads implicitly lead here again, with a checker already present.
        if (checker.isEmpty()) {
            (all.isEmpty() ? List.of(NO_TABLES) : MappedTables.doubts(program, false)).forEach(this::note);
        }
        JavaChecker made = new JavaChecker(module, all, LocalDate.now(ZoneId.systemDefault()), false);
        if (!all.claims().isEmpty()) {
            // Matching uses up the entries of a baseline, so looking ahead needs a second one.
            CompilerBaseline ahead = baselines.get();
            trial = Optional.of(new CompilerTrial(
                    made,
                    module,
                    all,
                    (file, found) -> open(file, found, ahead),
                    finding -> severity(finding, state),
                    this::note));
        }
        if (baseline.isOfLargerBuild()
                || BuildFiles.listSeveralModules(URI.create(sorted.get(0).path()))) {
            others = Optional.of(made.partialView());
        }
        // The plugin also reads the settings of the other modules.
        Optional<String> primary = others.isEmpty() ? settings.primaryPool() : Optional.empty();
        primary.ifPresent(name -> module.configureDynamicPools(List.of(name)));
        hasUnreadPools =
                primary.isEmpty() && classPath.exists(DataSources.DYNAMIC_ANNOTATION) && settings.mayHaveDynamicPools();
        if (retained.hasSkippedSources()) {
            skipped = Optional.of(made.partialView().claims().skipping(retained));
        }
        return made;
    }

    Severity severity(Finding finding, VisitorState state) {
        boolean isInDoubt = NEED_WHOLE_BUILD.contains(finding.rule())
                && (others.isPresent() || skipped.isPresent() || reliesOnMapperFile(finding));
        return ConfiguredChecks.of(state).severity(finding, isInDoubt ? Severity.WARNING : finding.defaultSeverity());
    }

    /** Even in a build of one module, the claim check may be in a file that javac does not read. */
    private boolean reliesOnMapperFile(Finding finding) {
        return checker.isPresent()
                && attributed.values().stream()
                        .filter(file -> file.path().equals(finding.path()))
                        .anyMatch(file -> checker.get().partialView().claims().reliesOnUnseenCode(finding, file));
    }

    /** Returns the findings that are neither left to the plugin nor in the baseline. */
    private List<Finding> open(SourceFile file, List<Finding> found, CompilerBaseline accepted) {
        List<Finding> own = found.stream()
                .filter(finding ->
                        others.filter(each -> each.mayRefute(finding, file)).isEmpty())
                .filter(finding ->
                        skipped.filter(each -> each.mayRefute(finding, file)).isEmpty())
                .toList();
        return accepted.newFindings(
                URI.create(file.path()), file.text(), own, JavacElements.instance(context), count -> {});
    }

    private interface Work<T> {
        T get() throws IOException;
    }

    /**
     * What the work gives. If it fails, the compilation does: that a file was not checked must not look as if nothing
     * had been found in it.
     */
    private <T> Optional<T> unlessItFails(CompilationUnitTree unit, Work<T> work) {
        // The work loads classes that the sources do not use. Warnings about those must not fail a build with -Werror.
        Log log = Log.instance(context);
        boolean emitWarnings = log.emitWarnings;
        log.emitWarnings = false;
        try {
            return Optional.of(work.get());
        } catch (DeclarationException | BaselineException e) {
            stop(String.valueOf(e.getMessage()));
        } catch (IOException | RuntimeException | StackOverflowError e) {
            stop(place(unit) + " could not be checked for writes to fenced tables, because reading it failed with "
                    + String.valueOf(e).replaceAll("\\s+", " ") + "; please report this with the file.");
        } finally {
            log.emitWarnings = emitWarnings;
        }
        return Optional.empty();
    }

    /** The file, and the line of the first type in it. */
    private static String place(CompilationUnitTree unit) {
        long line = unit.getTypeDecls().isEmpty()
                ? 1
                : unit.getLineMap()
                        .getLineNumber(Math.max(0, ((JCTree) unit.getTypeDecls().get(0)).getStartPosition()));
        return unit.getSourceFile().getName() + ":" + line;
    }

    private void note(String text) {
        Log.instance(context)
                .mandatoryNote(null, new JCDiagnostic.Note("compiler", "proc.messager", "Fencing: " + text));
    }

    /** Stops the compilation with one sentence. */
    private void stop(String sentence) {
        Log.instance(context).error(new JCDiagnostic.Error("compiler", "proc.messager", "Fencing: " + sentence));
    }

    /** Without a folder for generated sources, processors write them beside the classes. */
    private boolean isGenerated(CompilationUnitTree unit) throws IOException {
        SearchPaths paths = new SearchPaths(context.get(JavaFileManager.class));
        URI file = unit.getSourceFile().toUri();
        return "file".equals(file.getScheme())
                && Stream.concat(
                                paths.of(StandardLocation.SOURCE_OUTPUT).stream(),
                                paths.of(StandardLocation.CLASS_OUTPUT).stream())
                        .anyMatch(folder -> Path.of(file)
                                .normalize()
                                .startsWith(folder.toAbsolutePath().normalize()));
    }

    private SourceFile sourceFile(CompilationUnitTree unit) {
        try {
            String source = unit.getSourceFile().getCharContent(true).toString();
            String path = unit.getSourceFile().toUri().toString();
            SourceFile file = DeclarationTrees.sourceFile(unit, positions, symbols, path, source);
            return GeneratedRepositories.isOne(source) && isGenerated(unit)
                    ? GeneratedRepositories.withoutImplementation(file)
                    : file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
