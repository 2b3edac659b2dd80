package dev.fencing.run.check.find;

import dev.fencing.database.migrations.LeaseTable;
import dev.fencing.finding.Finding;
import dev.fencing.finding.SetUpStep;
import dev.fencing.input.Inputs;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.config.FrontEnd;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Pattern;

/** The steps of the set-up that a build has behind it, which no fix should ask for. */
final class DoneSetUp {

    private final Set<SetUpStep> done = EnumSet.noneOf(SetUpStep.class);

    void add(LoadedModule module) {
        if (module.inputs().tools().createsLeaseTable() || namesLeaseTable(module.inputs())) {
            done.addAll(EnumSet.of(SetUpStep.LEASE_TABLE, SetUpStep.LEASE_TABLE_WITHOUT_GUARDS));
        }
        // Maven and Gradle know every scope and module. The command line may have been given no class path.
        boolean hasRuntime = module.config().frontEnd() == FrontEnd.COMMAND_LINE
                ? done.contains(SetUpStep.LEASE_TABLE)
                : !module.module().lacksRuntime();
        if (hasRuntime) {
            done.add(SetUpStep.RUNTIME);
        }
    }

    Finding removeFrom(Finding finding) {
        Set<SetUpStep> missing = EnumSet.complementOf(EnumSet.copyOf(done));
        missing.retainAll(finding.fix().setUp());
        return missing.equals(finding.fix().setUp())
                ? finding
                : finding.advising(finding.fix().needing(missing));
    }

    private static boolean namesLeaseTable(Inputs inputs) {
        String name = LeaseTable.name(inputs.tools().leaseTable());
        Pattern table = Pattern.compile(name, Pattern.LITERAL | Pattern.CASE_INSENSITIVE);
        return inputs.sql()
                .anyMatch(script -> table.matcher(script.text().text()).find());
    }
}
