package dev.fencing.run.check.read;

import dev.fencing.database.guards.GuardedTable;
import dev.fencing.database.migrations.CounterChanges;
import dev.fencing.database.migrations.LeaseTable;
import dev.fencing.database.migrations.PendingChanges;
import dev.fencing.input.MigrationTools;
import dev.fencing.input.config.Setting;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.java.JavaSources;
import dev.fencing.run.config.ShownText;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.context.EpochCounters;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The shared counters that a build names, and what the user has to do about them.
 *
 * @param ofRuntime those of the properties and of {@code sharedCounter(…)}
 * @param ofClaims the sequences in the application's own claim statements
 * @param unresolved the settings whose value is known only at run time
 * @param ofTables the counter of each job table that has one; either name may be one that is known only at run time
 */
public record NamedCounters(
        List<String> ofRuntime, List<String> ofClaims, List<Setting> unresolved, Map<String, String> ofTables) {

    /** Returns those of the modules that use one database. */
    public static NamedCounters in(Build build, String tableGroup) {
        List<LoadedModule> group = build.inGroup(tableGroup);
        List<Setting> settings = group.stream()
                .flatMap(module -> module.inputs().tools().sharedCounter().stream())
                .filter(each -> !each.withDefaults().isEmpty())
                .toList();
        List<JavaSources> code = build.programs().stream()
                .filter(program -> program.read().stream()
                        .filter(group::contains)
                        .anyMatch(module -> module.mentions("sharedCounter")))
                .map(Program::sources)
                .toList();
        Stream<String> inCode = code.stream().flatMap(sources -> sources.runtimeCounters().stream());
        Map<String, String> ofTables = new TreeMap<>();
        code.forEach(sources -> ofTables.putAll(sources.jobTableCounters()));
        for (LoadedModule module : group) {
            MigrationTools tools = module.inputs().tools();
            tools.sharedCounter()
                    .filter(settings::contains)
                    .ifPresent(counter -> ofTables.put(LeaseTable.name(tools.leaseTable()), counter.withDefaults()));
        }
        return new NamedCounters(
                Stream.concat(settings.stream().map(Setting::withDefaults), inCode)
                        .filter(LeaseTable::isName)
                        .distinct()
                        .toList(),
                group.stream()
                        .filter(module -> module.module().checked())
                        .flatMap(
                                module -> EpochCounters.ofClaims(
                                        List.copyOf(module.inputs().texts().values()), build.declarations(module))
                                        .stream())
                        .filter(LeaseTable::isName)
                        .distinct()
                        .sorted()
                        .toList(),
                settings.stream()
                        .filter(each -> !LeaseTable.isName(each.withDefaults()))
                        .toList(),
                Collections.unmodifiableMap(ofTables));
    }

    /** Returns the counter that the build names for a job table, which may be given with its schema. */
    public Optional<String> of(String jobTable) {
        return ofTables.entrySet().stream()
                .filter(each -> LeaseTable.isName(each.getValue()) && isSameTable(each.getKey(), jobTable))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private static boolean isSameTable(String one, String other) {
        return TableName.parse(one)
                .flatMap(name -> TableName.parse(other).filter(name::matches))
                .isPresent();
    }

    /** Whether some job table takes its epochs from a counter whose name is known only at run time. */
    public boolean hasUnknown() {
        return !ofTables.values().stream().allMatch(LeaseTable::isName);
    }

    /** Returns those that a migration creates. Outside PostgreSQL the runtime's counter is a table, and no sequence. */
    public List<String> on(String dialect) {
        return dialect.equals("postgresql")
                ? Stream.concat(ofRuntime.stream(), ofClaims.stream())
                        .distinct()
                        .toList()
                : ofRuntime;
    }

    public boolean isEmpty() {
        return ofRuntime.isEmpty() && ofClaims.isEmpty() && unresolved.isEmpty();
    }

    /** Returns the advice for a table that gets its epoch column in a build without a counter. */
    public static String advice(GuardedTable table) {
        return "No shared counter is named, so each job name counts its own epochs, and the rows of " + table.name()
                + " can refuse a second job or a renamed one. Set fencing.runtime.shared-counter=job_epoch, or build the JobTable with sharedCounter(\"job_epoch\"), and run this again."
                + " With your own claim table, let the claim take its epoch from a sequence instead.";
    }

    /**
     * Returns the steps that a migration leaves to the user.
     *
     * @param elsewhere the declared tables that other migrations create
     */
    public List<String> steps(
            PendingChanges changes, List<List<MigrationStep>> histories, List<GuardedTable> elsewhere) {
        List<String> steps = new ArrayList<>();
        for (Setting setting : unresolved) {
            steps.add(
                    setting.origin().file().path() + " sets fencing.runtime.shared-counter to '"
                            + ShownText.of(setting.withDefaults())
                            + "', which is not a plain name, so no counter was created. Unless it exists, write a name or give the variable a default, and run this again.");
        }
        ofClaims.stream()
                .filter(name -> !on(changes.dialect()).contains(name) && !CounterChanges.isCreated(name, histories))
                .forEach(name -> steps.add(
                        "No migration creates the sequence " + name + ", which your claims use. On " + changes.dialect()
                                + ", create it with NOCACHE, and with a START WITH above every stored epoch."));
        for (String counter : changes.counters().created()) {
            elsewhere.stream()
                    .filter(table -> table.order() != GuardedTable.Order.TRANSACTION)
                    .forEach(table ->
                            steps.add("The counter " + counter + " must also start above the epochs of " + table.name()
                                    + ", which this migration cannot read. Before a worker uses the counter, run this in that table's database:\n"
                                    + CounterChanges.newest(table.name().toString(), table.epoch())
                                    + ";\nThen run this in the counter's database:\n"
                                    + CounterChanges.raise(changes.dialect(), counter, "<the result>")
                                            .strip()));
        }
        return steps;
    }
}
