package dev.fencing.code;

import dev.fencing.code.tree.SourceFile;
import dev.fencing.rule.parse.SqlParser;
import dev.fencing.table.MappedClass;
import java.util.List;

/** Creates a module with a configured SQL dialect, for javac and the plugin. Not part of the supported API. */
public final class ConfiguredModule {

    private ConfiguredModule() {}

    public static Module of(List<SourceFile> files, Outside outside, List<MappedClass> mapped, SqlParser sql) {
        return new Module(files, outside, mapped, sql);
    }
}
