package dev.fencing.migration.run;

import dev.fencing.driver.Build;
import dev.fencing.driver.LoadedModule;
import dev.fencing.driver.Shown;
import dev.fencing.guard.GuardedTable;
import dev.fencing.input.config.Setting;
import dev.fencing.input.file.Step;
import dev.fencing.migration.Changes;
import dev.fencing.migration.CounterChanges;
import dev.fencing.migration.LeaseTable;
import dev.fencing.rule.context.EpochCounters;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The shared counters that a build names, and what the user has to do about them.
 *
 * @param ofRuntime those of the properties and of {@code sharedCounter(…)}
 * @param ofClaims the sequences in the application's own claim statements
 * @param unresolved the settings whose value is known only at run time
 */
record NamedCounters(List<String> ofRuntime, List<String> ofClaims, List<Setting> unresolved) {

    /** Returns those of the modules that use one database. */
    static NamedCounters in(Build build, String tableGroup) {
        List<LoadedModule> group = build.inGroup(tableGroup);
        List<Setting> settings = group.stream()
                .flatMap(module -> module.inputs().tools().sharedCounter().stream())
                .filter(each -> !each.withDefaults().isEmpty())
                .toList();
        Stream<String> inCode = build.programs().stream()
                .filter(program -> program.read().stream()
                        .filter(group::contains)
                        .flatMap(module -> module.inputs().sources().stream())
                        .anyMatch(file -> file.text().contains("sharedCounter")))
                .flatMap(program -> program.sources().runtimeCounters().stream());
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
                        .toList());
    }

    /** Returns those that a migration creates. Outside PostgreSQL the runtime's counter is a table, and no sequence. */
    List<String> on(String dialect) {
        return dialect.equals("postgresql")
                ? Stream.concat(ofRuntime.stream(), ofClaims.stream())
                        .distinct()
                        .toList()
                : ofRuntime;
    }

    boolean isEmpty() {
        return ofRuntime.isEmpty() && ofClaims.isEmpty() && unresolved.isEmpty();
    }

    /** Returns the advice for a table that gets its epoch column in a build without a counter. */
    static String advice(GuardedTable table) {
        return "No shared counter is named, so each job name counts its own epochs, and the rows of " + table.name()
                + " can refuse a second job or a renamed one. Set fencing.runtime.shared-counter=job_epoch, or build the JobTable with sharedCounter(\"job_epoch\"), and run this again.";
    }

    /** @param elsewhere the declared tables that other migrations create */
    List<String> steps(Changes changes, List<List<Step>> histories, List<GuardedTable> elsewhere) {
        List<String> steps = new ArrayList<>();
        for (Setting setting : unresolved) {
            steps.add(
                    setting.origin().file().path() + " sets fencing.runtime.shared-counter to '"
                            + Shown.of(setting.withDefaults())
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
