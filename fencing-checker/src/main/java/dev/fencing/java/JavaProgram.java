package dev.fencing.java;

import dev.fencing.java.flow.evaluation.FieldValues;
import dev.fencing.java.jobs.execution.RuntimePresence;
import dev.fencing.java.jobs.execution.XmlPools;
import dev.fencing.java.jobs.paths.DynamicPools;
import dev.fencing.java.jobs.spring.OpenInView;
import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.program.assumptions.Assumptions;
import dev.fencing.java.program.declarations.AbsentTables;
import dev.fencing.java.program.mapping.NameFacts;
import dev.fencing.java.program.resolve.ClasspathLookup;
import dev.fencing.java.program.resolve.ModuleGraph;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.tables.MappedClass;
import dev.fencing.sqlrules.parse.SqlParser;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The source files that are checked together, with their class path and what the project's settings say about them. */
public final class JavaProgram {

    private final ProgramIndex index;

    private JavaProgram(ProgramIndex index) {
        this.index = index;
    }

    /** Creates a module without mapping files, which detects the dialect of each statement. */
    public static JavaProgram of(List<SourceFile> files, ClasspathLookup classPath) {
        return of(files, classPath, List.of(), SqlParser.detectingDialect(), ModuleGraph.ONE_MODULE);
    }

    /**
     * Creates one program from the files of one or several modules of a build.
     *
     * @param mapped the classes that mapping files map to tables
     */
    public static JavaProgram of(
            List<SourceFile> files,
            ClasspathLookup classPath,
            List<MappedClass> mapped,
            SqlParser sql,
            ModuleGraph modules) {
        return new JavaProgram(new ProgramIndex(
                files,
                classPath,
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
        return !index.classPath().exists(Names.OBJECT)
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
    public JavaProgram assumingAll() {
        ProgramIndex copy = Assumptions.grantedInCopyOf(index);
        NameFacts.of(index).applyTo(copy);
        OpenInView.of(index).applyTo(copy);
        DynamicPools.of(index).applyTo(copy);
        XmlPools.of(index).applyTo(copy);
        RuntimePresence.of(index).applyTo(copy);
        AbsentTables.of(index).applyTo(copy);
        return new JavaProgram(copy);
    }
}
