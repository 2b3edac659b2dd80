package dev.fencing.code;

import dev.fencing.code.resolve.ModuleGraph;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.rule.parse.SqlParser;
import dev.fencing.table.MappedClass;
import java.util.List;

/** Creates a module with a configured SQL dialect, for javac and the plugin. Not part of the supported API. */
public final class ConfiguredModule {

    private ConfiguredModule() {}

    public static Module of(List<SourceFile> files, Outside outside, List<MappedClass> mapped, SqlParser sql) {
        return of(files, outside, mapped, sql, ModuleGraph.ONE_MODULE);
    }

    /** Creates one program from the files of several modules. */
    public static Module of(
            List<SourceFile> files, Outside outside, List<MappedClass> mapped, SqlParser sql, ModuleGraph modules) {
        return new Module(files, outside, mapped, sql, modules);
    }
}
