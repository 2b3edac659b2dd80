package dev.fencing.code;

import dev.fencing.code.dataflow.FieldValues;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.table.MappedClass;
import java.util.List;

/** The source files that are compiled together, and their class path. */
public final class Module {

    private final ProgramIndex index;

    private Module(ProgramIndex index) {
        this.index = index;
    }

    public static Module of(List<SourceFile> files, Outside outside) {
        return of(files, outside, List.of());
    }

    /** Creates a module in which mapping files map some classes to tables. */
    public static Module of(List<SourceFile> files, Outside outside, List<MappedClass> mapped) {
        return new Module(new ProgramIndex(
                files, outside, mapped, (index, value, in) -> new FieldValues(index).strings(value, in)));
    }

    ProgramIndex index() {
        return index;
    }
}
