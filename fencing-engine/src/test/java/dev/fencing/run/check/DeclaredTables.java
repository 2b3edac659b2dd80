package dev.fencing.driver;

import dev.fencing.driver.read.Build;
import dev.fencing.table.Declarations;
import java.util.List;

/** Lets the tests of other packages see which tables apply to a module. */
public final class DeclaredTables {

    private DeclaredTables() {}

    /** Returns the tables of the first checked module. */
    public static Declarations of(List<ModuleConfig> modules) {
        try (Build build = Build.complete(modules)) {
            return build.declarations(build.checked().get(0));
        }
    }
}
