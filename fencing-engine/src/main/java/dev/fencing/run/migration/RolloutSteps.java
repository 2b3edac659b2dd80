package dev.fencing.run.migration;

import dev.fencing.database.guards.GuardMode;
import dev.fencing.database.guards.GuardedTable;
import dev.fencing.database.guards.ModeTable;
import dev.fencing.database.migrations.GuardChanges.Transition;
import dev.fencing.database.migrations.PendingChanges;
import dev.fencing.run.config.FrontEnd;
import dev.fencing.run.config.FrontEnd.Option;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Tells the user how to deploy a migration's guards without making running instances fail. */
final class RolloutSteps {

    private RolloutSteps() {}

    static List<String> after(List<PendingChanges> changes, FrontEnd frontEnd) {
        String mode = frontEnd.argument(Option.GUARD_MODE);
        String verify = frontEnd.verifyCommand();
        String page = " See " + frontEnd.explainCommand("guards");
        boolean askedToEnforce =
                changes.stream().anyMatch(each -> each.guards().requested().equals(Optional.of(GuardMode.ENFORCE)));
        List<String> steps = new ArrayList<>();
        tables(
                        changes,
                        each -> each.after() == GuardMode.ENFORCE
                                && each.before().isEmpty())
                .ifPresent(tables ->
                        steps.add("As soon as this is applied, running instances without Fencing fail to write "
                                + tables + ". "
                                + (askedToEnforce
                                        ? "Apply it only when none is left, and " + verify
                                                + " shows no recent unfenced write."
                                                + " Guards record such writes after a run with "
                                        : "Stop them first. For a rolling deployment, delete the new files instead, and run"
                                                + " this again with ")
                                + mode + "=observe." + page));
        tables(
                        changes,
                        each -> each.after() == GuardMode.ENFORCE
                                && each.before().equals(Optional.of(GuardMode.OBSERVE)))
                .ifPresent(tables -> steps.add("Deploy this only when every instance runs with Fencing, and " + verify
                        + " shows no recent unfenced write to " + tables + ". To go back, run this again with " + mode
                        + "=observe, or set their rows in " + ModeTable.TABLE + " to 'observe'."));
        tables(changes, each -> each.after() == GuardMode.OBSERVE)
                .ifPresent(tables -> steps.add("The guards of " + tables
                        + " refuse nothing yet. Deploy them. When every"
                        + " instance runs with Fencing and " + verify + " shows no recent unfenced write, run this"
                        + " again with " + mode + "=enforce." + page));
        if (changes.stream()
                .anyMatch(each -> List.of("mysql", "mariadb").contains(each.dialect())
                        && !each.guards().locked().isEmpty())) {
            steps.add(
                    "On MySQL and MariaDB, creating triggers can fail concurrent transactions with a deadlock, so apply"
                            + " this when traffic is low. Switching the mode later creates no trigger.");
        }
        changes.stream()
                .filter(each -> each.dialect().equals("postgresql"))
                .flatMap(each -> each.lease().indexAhead().stream())
                .forEach(
                        statement -> steps.add("Claims and renewals wait while the lease table's index is built. If the"
                                + " table has many rows, build it before you deploy:\n" + statement + ";"));
        return steps;
    }

    static String firstGuards(FrontEnd frontEnd) {
        return "This adds the project's first guards, which are optional triggers. To leave them out, delete the new files, and run this again with "
                + frontEnd.argument(Option.GUARD_MODE) + "=none.";
    }

    /** A transaction that checks its own claim passes the build, but a guard knows only what a session presents. */
    static Optional<String> presenting(PendingChanges changes, FrontEnd frontEnd) {
        String statement = changes.dialect().equals("postgresql")
                ? "SELECT set_config('fencing.epoch', CAST(? AS text), true)"
                : "SET @fencing_epoch = ?";
        String reset = changes.dialect().equals("postgresql")
                ? ""
                : " After the last write has been sent, run SET @fencing_epoch = NULL in a finally block.";
        return tables(List.of(changes), each -> each.table().order() == GuardedTable.Order.TRANSACTION)
                .map(tables ->
                        "Enforcing guards refuse each write to " + tables + " in a transaction of your own, even if it"
                                + " checks its claim. Before its first write, present the claim's epoch, or 0 for a ticket: "
                                + statement
                                + "." + reset
                                + " The check of your transactions needs no guards. See "
                                + frontEnd.explainCommand("guards"));
    }

    static List<String> afterRemoval(List<PendingChanges> changes, FrontEnd frontEnd) {
        List<String> steps = new ArrayList<>(List.of(
                "This drops the last guards. If you have only left out the option or the library that declares their tables, delete the new files."
                        + " Otherwise apply it before an instance without Fencing starts, unless the guards observe. Keep the lease table until no instance uses Fencing. See "
                        + frontEnd.explainCommand("guards")));
        if (changes.stream().anyMatch(each -> List.of("mysql", "mariadb").contains(each.dialect()))) {
            steps.add(
                    "On MySQL and MariaDB, dropping triggers can fail concurrent transactions with a deadlock, so apply this when traffic is low.");
        }
        return steps;
    }

    private static Optional<String> tables(List<PendingChanges> changes, Predicate<Transition> selected) {
        return Optional.of(changes.stream()
                        .flatMap(each -> each.guards().transitions().stream())
                        .filter(selected)
                        .map(each -> each.table().name().toString())
                        .distinct()
                        .collect(Collectors.joining(", ")))
                .filter(names -> !names.isEmpty());
    }
}
