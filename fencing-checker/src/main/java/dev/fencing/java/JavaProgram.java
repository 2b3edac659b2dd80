package dev.fencing.code;

import dev.fencing.code.assumptions.Assumptions;
import dev.fencing.code.commit.program.OpenInView;
import dev.fencing.code.dataflow.FieldValues;
import dev.fencing.code.declarations.AbsentTables;
import dev.fencing.code.execution.RuntimePresence;
import dev.fencing.code.library.DataSources;
import dev.fencing.code.library.Libraries;
import dev.fencing.code.mapping.NameFacts;
import dev.fencing.code.paths.DynamicPools;
import dev.fencing.code.resolve.ClasspathLookup;
import dev.fencing.code.resolve.ModuleGraph;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.rule.parse.SqlParser;
import dev.fencing.table.MappedClass;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The source files that are checked together, with their class path and what the project's settings say about them. */
public final class Module {

    private final ProgramIndex index;

    private Module(ProgramIndex index) {
        this.index = index;
    }

    /** Creates a module without mapping files, which detects the dialect of each statement. */
    public static Module of(List<SourceFile> files, ClasspathLookup outside) {
        return of(files, outside, List.of(), SqlParser.detectingDialect(), ModuleGraph.ONE_MODULE);
    }

    /**
     * Creates one program from the files of one or several modules of a build.
     *
     * @param mapped the classes that mapping files map to tables
     */
    public static Module of(
            List<SourceFile> files,
            ClasspathLookup outside,
            List<MappedClass> mapped,
            SqlParser sql,
            ModuleGraph modules) {
        return new Module(new ProgramIndex(
                files,
                outside,
                mapped,
                sql,
                modules,
                (program, value, in) -> new FieldValues(program).strings(value, in)));
    }

    public ProgramIndex index() {
        return index;
    }

    /** Whether it has no class path, although it imports types that are neither its own, the JDK's nor modelled. */
    public boolean lacksClassPath() {
        return !index.outside().exists(Names.OBJECT)
                && index.files().stream()
                        .flatMap(file -> file.imports().stream())
                        .map(SourceFile.Import::name)
                        .anyMatch(type -> !type.startsWith("java.")
                                && !type.startsWith("dev.fencing.")
                                && index.type(type).isEmpty()
                                && !Libraries.ALL.knows(type));
    }

    /** Tells the analysis in which files, given by their paths, {@code spring.jpa.open-in-view} is switched off. */
    public void disableOpenInView(Predicate<String> files) {
        new OpenInView(file -> files.test(file.path())).applyTo(index);
    }

    /** Tells the analysis the names of dynamic-datasource's primary pool in its settings; none for the default. */
    public void configureDynamicPools(List<String> primary) {
        new DynamicPools(primary.isEmpty() ? Set.of(DataSources.DYNAMIC_PRIMARY) : Set.copyOf(primary)).applyTo(index);
    }

    /** Returns a copy in which every premise is granted. Its results must not be used as a verdict. */
    public Module assumingAll() {
        ProgramIndex copy = Assumptions.grantedInCopyOf(index);
        NameFacts.of(index).applyTo(copy);
        OpenInView.of(index).applyTo(copy);
        DynamicPools.of(index).applyTo(copy);
        RuntimePresence.of(index).applyTo(copy);
        AbsentTables.of(index).applyTo(copy);
        return new Module(copy);
    }
}
