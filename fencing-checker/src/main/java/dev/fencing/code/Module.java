package dev.fencing.code;

import dev.fencing.code.dataflow.FieldValues;
import dev.fencing.code.resolve.ModuleGraph;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.rule.parse.SqlParser;
import dev.fencing.table.MappedClass;
import java.util.List;

/**
 * The source files that are compiled together, and their class path.
 *
 * <p>Released API: keep its name, package and public members.
 */
public final class Module {

    private final ProgramIndex index;

    Module(List<SourceFile> files, Outside outside, List<MappedClass> mapped, SqlParser sql, ModuleGraph modules) {
        this.index = new ProgramIndex(
                files,
                outside,
                mapped,
                sql,
                modules,
                (program, value, in) -> new FieldValues(program).strings(value, in));
    }

    Module(ProgramIndex index) {
        this.index = index;
    }

    public static Module of(List<SourceFile> files, Outside outside) {
        return of(files, outside, List.of());
    }

    /** Creates a module in which mapping files map some classes to tables. */
    public static Module of(List<SourceFile> files, Outside outside, List<MappedClass> mapped) {
        return new Module(files, outside, mapped, SqlParser.detectingDialect(), ModuleGraph.ONE_MODULE);
    }

    ProgramIndex index() {
        return index;
    }
}
