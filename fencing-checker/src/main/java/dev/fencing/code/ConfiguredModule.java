package dev.fencing.code;

import dev.fencing.code.assumptions.Assumptions;
import dev.fencing.code.commit.program.OpenInView;
import dev.fencing.code.commit.program.OtherModules;
import dev.fencing.code.declarations.AbsentTables;
import dev.fencing.code.execution.RuntimePresence;
import dev.fencing.code.library.DataSources;
import dev.fencing.code.library.Libraries;
import dev.fencing.code.mapping.NameFacts;
import dev.fencing.code.paths.DynamicPools;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ModuleGraph;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.rule.FenceChoice;
import dev.fencing.rule.Finding;
import dev.fencing.rule.parse.SqlParser;
import dev.fencing.table.MappedClass;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Creates a module with a configured SQL dialect, for javac and the plugin. Not part of the supported API. */
public final class ConfiguredModule {

    private ConfiguredModule() {}

    public static Module of(List<SourceFile> files, Outside outside, List<MappedClass> mapped, SqlParser sql) {
        return of(files, outside, mapped, sql, ModuleGraph.ONE_MODULE);
    }

    /**
     * Whether a module has no class path, although it imports types that are neither its own, the JDK's nor modelled.
     */
    public static boolean lacksClassPath(Module module) {
        ProgramIndex index = module.index();
        return !index.outside().exists(Names.OBJECT)
                && index.files().stream()
                        .flatMap(file -> file.imports().stream())
                        .map(SourceFile.Import::name)
                        .anyMatch(type -> !type.startsWith("java.")
                                && !type.startsWith("dev.fencing.")
                                && index.type(type).isEmpty()
                                && !Libraries.ALL.knows(type));
    }

    /** Tells a program in which files, given by their paths, {@code spring.jpa.open-in-view} is switched off. */
    public static void disableOpenInView(ProgramIndex program, Predicate<String> files) {
        new OpenInView(file -> files.test(file.path())).applyTo(program);
    }

    /**
     * Tells a program which names the primary pool of dynamic-datasource has in that library's settings; none for the
     * default.
     */
    public static void configureDynamicPools(ProgramIndex program, List<String> primary) {
        new DynamicPools(primary.isEmpty() ? Set.of(DataSources.DYNAMIC_PRIMARY) : Set.copyOf(primary))
                .applyTo(program);
    }

    /** Returns a copy of a module in which every premise is granted. Its results must not be used as a verdict. */
    public static Module assumingAll(Module module) {
        ProgramIndex copy = Assumptions.grantedInCopyOf(module.index());
        NameFacts.of(module.index()).applyTo(copy);
        OpenInView.of(module.index()).applyTo(copy);
        DynamicPools.of(module.index()).applyTo(copy);
        RuntimePresence.of(module.index()).applyTo(copy);
        AbsentTables.of(module.index()).applyTo(copy);
        return new Module(copy);
    }

    /**
     * Limits a second check of the same files to the paths through some members. The first must have checked all files.
     */
    public static void limit(JavaChecker second, JavaChecker first, List<Member> members) {
        second.files().limitTo(first.focusOn(members));
    }

    /** Returns what the analyses read, which the released {@link Module} does not show. */
    public static ProgramIndex index(Module module) {
        return module.index();
    }

    /** Returns what a checker of one module must leave to the check of the whole build. */
    public static OtherModules otherModules(JavaChecker checker) {
        return checker.otherModules();
    }

    /** Creates one program from the files of several modules. */
    public static Module of(
            List<SourceFile> files, Outside outside, List<MappedClass> mapped, SqlParser sql, ModuleGraph modules) {
        return new Module(files, outside, mapped, sql, modules);
    }

    /** See {@link ProjectChecker#offerFences}. */
    public static void offerFences(JavaChecker checker, FenceChoice choice, List<Finding> findings) {
        checker.fenceAdvice().addTo(choice, findings);
    }
}
