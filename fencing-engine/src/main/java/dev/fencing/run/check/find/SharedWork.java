package dev.fencing.run.check.find;

import dev.fencing.input.Inputs;
import dev.fencing.input.mybatis.MapperStatement;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.check.read.Program;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sqlrules.context.EpochCounters;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What the programs of one run have found out about the modules that they share. Two launchers with a class of the same
 * name are separate programs, so that each call resolves within its own dependencies. The second need not repeat the
 * work of the first, as long as the shared SQL means the same in both.
 */
final class SharedWork {

    /**
     * What the meaning of a statement depends on.
     *
     * @param withSchema the modules that have migrations, scripts or mapping files
     */
    private record Setting(
            Path root,
            String dialect,
            List<String> drivers,
            Declarations tables,
            EpochCounters counters,
            List<LoadedModule> withSchema) {}

    /**
     * What is known in one setting. Each check adds to the sets.
     *
     * @param schema the schema after the migrations of all modules
     * @param selfContained the sources that matter only to the paths through them
     * @param unrelated the mapper statements that write no protected table
     */
    record Known(Schema schema, IndirectCheck indirect, Set<String> selfContained, Set<MapperStatement> unrelated) {

        Known(Schema schema, IndirectCheck indirect) {
            this(schema, indirect, new HashSet<>(), Collections.newSetFromMap(new IdentityHashMap<>()));
        }
    }

    private final Map<Setting, Known> known = new HashMap<>();

    Known of(Program program, Declarations tables, EpochCounters counters, Supplier<Known> first) {
        // Without sources, no trigger is followed.
        if (program.read().stream().allMatch(each -> each.inputs().sources().isEmpty())) {
            return first.get();
        }
        List<LoadedModule> withSchema =
                program.read().stream().filter(each -> hasSchema(each.inputs())).toList();
        Setting setting = new Setting(
                program.config().root(), program.config().dialect(), program.drivers(), tables, counters, withSchema);
        return known.computeIfAbsent(setting, key -> first.get());
    }

    private static boolean hasSchema(Inputs inputs) {
        return !inputs.histories().isEmpty()
                || !inputs.scripts().isEmpty()
                || !inputs.mapped().isEmpty();
    }
}
