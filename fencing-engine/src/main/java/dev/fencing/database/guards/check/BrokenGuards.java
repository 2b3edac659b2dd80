package dev.fencing.database.guards.check;

import dev.fencing.database.guards.GuardDialect;
import dev.fencing.database.guards.GuardMode;
import dev.fencing.database.guards.GuardScript;
import dev.fencing.database.guards.GuardState;
import dev.fencing.database.guards.GuardVersion;
import dev.fencing.database.guards.GuardedTable;
import dev.fencing.database.guards.ScriptedGuard;
import dev.fencing.database.guards.ScriptedGuard.Cause;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.FileRange;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.Migration;
import dev.fencing.finding.Rule;
import dev.fencing.input.Inputs;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.report.GuardStatus;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.parse.ParsedScript;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the migrations leave of the guards.
 *
 * @param result the migrations that drop, disable or change a guard which no later migration restores, and those that
 *     leave guards on a table with {@code requestsMayWrite}
 * @param status the tables whose guards are intact but only observe
 */
public record BrokenGuards(CheckResult result, GuardStatus status) {

    private static final String REMEDY =
            "Restore the guards: let Fencing write its next migration. See " + GuardScript.PAGE + ".";

    /** Checks each history as it runs on each database. Undo scripts and rollbacks are not part of it. */
    public static BrokenGuards in(Inputs inputs, Declarations declarations) {
        // Flyway runs these callbacks after every deployment.
        List<SqlSource> afterwards = inputs.scripts().stream()
                .filter(script -> script.path().matches("(?:.*/)?afterMigrate(?:Applied)?(?:__[^/]*)?\\.\\w+"))
                .toList();
        Set<String> runOnce = inputs.histories().stream()
                .flatMap(List::stream)
                .filter(step -> step.timing() != Migration.Timing.REPEATED)
                .flatMap(step -> step.texts().stream().map(SqlSource::path))
                .collect(Collectors.toSet());
        Set<Finding> findings = new LinkedHashSet<>();
        Set<String> observed = new TreeSet<>();
        for (List<MigrationStep> history : inputs.histories()) {
            boolean varies = history.stream().anyMatch(step -> step.databases().isPresent());
            for (String dialect : varies ? GuardDialect.IDS : GuardDialect.IDS.subList(0, 1)) {
                GuardState state = GuardState.after(Stream.concat(
                                MigrationStep.on(dialect, history).stream().flatMap(step -> step.texts().stream()),
                                afterwards.stream())
                        .toList());
                findings.addAll(refusingRequests(state, declarations, runOnce));
                for (GuardedTable table : GuardedTable.guardable(declarations)) {
                    if (!state.isRemoved(table.name())) {
                        ofOtherFence(table, state)
                                .ifPresentOrElse(findings::add, () -> findings.addAll(check(table, state)));
                    }
                    if (state.mode(table.name()).equals(Optional.of(GuardMode.OBSERVE))) {
                        observed.add(table.name().toString());
                    }
                }
            }
        }
        List<GuardState> scripts = inputs.scripts().stream()
                .map(script -> GuardState.after(List.of(script)))
                .toList();
        observed.addAll(observedByScripts(scripts, declarations));
        GuardedTable.guardable(declarations).forEach(table -> findings.addAll(ofOtherFenceInScripts(table, scripts)));
        scripts.stream()
                .flatMap(state -> refusingRequests(state, declarations, runOnce).stream())
                // A script that is also a migration has been judged with the later ones.
                .filter(finding -> !runOnce.contains(finding.path()))
                .forEach(findings::add);
        return new BrokenGuards(
                new CheckResult(List.copyOf(findings), List.of()), new GuardStatus(List.copyOf(observed), List.of()));
    }

    /** Returns an error for each table that has guards although requests write it without telling them. */
    private static List<Finding> refusingRequests(GuardState state, Declarations declarations, Set<String> runOnce) {
        List<Finding> findings = new ArrayList<>();
        List<GuardedTable> guardable = GuardedTable.guardable(declarations);
        for (GuardedTable table : GuardedTable.of(declarations)) {
            List<ScriptedGuard> guards = state.guards().stream()
                    .filter(guard -> guard.exists() && declarations.isNamed(table.name(), guard.table()))
                    // A table of the same name in another schema may need them.
                    .filter(guard ->
                            guardable.stream().noneMatch(other -> other.name().matches(guard.table())))
                    .toList();
            if (!table.requestsMayWrite() || guards.isEmpty()) {
                continue;
            }
            Cause cause = guards.get(0).createdBy();
            // A script or a repeatable migration would create them again after any removal.
            String remedy = runOnce.contains(cause.path())
                    ? "Let Fencing write its next migration, which drops them. Do not edit this file, or put this finding in the baseline."
                    : "Take them out of this file, or delete it and let Fencing write a new one. Where it has run, drop them:"
                            + guards.stream()
                                    .map(guard -> "\n    " + guard.drop() + ";")
                                    .collect(Collectors.joining());
            findings.add(finding(table, cause, GuardedTable.refusesRequests(table.name()), remedy)
                    .as(Rule.InvalidAllowance));
        }
        return findings;
    }

    /** Plain scripts have no order, so a table counts as observed until one of them enforces its guards. */
    private static List<String> observedByScripts(List<GuardState> states, Declarations declarations) {
        return GuardedTable.guardable(declarations).stream()
                .map(GuardedTable::name)
                .filter(table -> states.stream()
                        .flatMap(state -> state.mode(table).stream())
                        .collect(Collectors.toSet())
                        .equals(Set.of(GuardMode.OBSERVE)))
                .map(TableName::toString)
                .toList();
    }

    /** An outdated script stays beside its successor, so one script with the right guards is enough. */
    private static List<Finding> ofOtherFenceInScripts(GuardedTable table, List<GuardState> scripts) {
        List<GuardState> guarding = scripts.stream()
                .filter(state -> state.mode(table.name()).isPresent())
                .toList();
        List<Finding> outdated = guarding.stream()
                .flatMap(state -> ofOtherFence(table, state).stream())
                .toList();
        return outdated.size() == guarding.size() ? outdated : List.of();
    }

    private static Optional<Finding> ofOtherFence(GuardedTable table, GuardState state) {
        String problem = table.order() == GuardedTable.Order.TRANSACTION
                ? " are for the epoch predicate, but the table has Fence.TRANSACTION. While they enforce, they refuse a job's updates that store no epoch."
                : " are for Fence.TRANSACTION, but the table has the epoch predicate. While they enforce, they refuse a job's writes outside a fenced transaction.";
        String fix = "Replace the guards: let Fencing write its next migration, without the guard mode none.";
        return state.on(table.name()).stream()
                .filter(guard -> guard.isOfOtherFence(table))
                .findFirst()
                .map(guard -> finding(table, guard.createdBy(), "The guards of " + table.name() + problem, fix));
    }

    private static List<Finding> check(GuardedTable table, GuardState state) {
        List<ScriptedGuard> guards = state.guards().stream()
                .filter(guard -> table.name().matches(guard.table()))
                .toList();
        // Generating the guards of every dialect and version is slow, and only a guard that was touched needs them.
        if (guards.stream()
                .allMatch(guard -> Stream.of(
                                guard.lostBy(), guard.disabledBy(), guard.replacedBy(), state.functionReplacedBy(guard))
                        .allMatch(Optional::isEmpty))) {
            return List.of();
        }
        // The guards name the table as its CREATE TABLE does, with or without a schema.
        List<Optional<String>> schemas =
                guards.stream().map(ScriptedGuard::qualifier).distinct().toList();
        List<GuardState> generated = new ArrayList<>();
        for (Optional<String> schema : schemas) {
            for (String dialect : GuardDialect.IDS) {
                GuardedTable placed = table.at(schema, Optional.empty());
                for (GuardVersion version : GuardVersion.values()) {
                    generated.add(GuardState.generated(List.of(placed), dialect, version));
                }
            }
        }
        Map<Cause, List<String>> broken = new LinkedHashMap<>();
        for (ScriptedGuard guard : guards) {
            cause(guard, state, generated)
                    .ifPresent(cause -> broken.computeIfAbsent(cause, key -> new ArrayList<>())
                            .add(guard.name().name()));
        }
        return broken.entrySet().stream()
                .map(entry -> finding(table, entry.getKey(), entry.getValue()))
                .toList();
    }

    private static Optional<Cause> cause(ScriptedGuard guard, GuardState state, List<GuardState> generated) {
        Set<String> definitions = new HashSet<>();
        Set<Optional<String>> functions = new HashSet<>();
        for (GuardState expected : generated) {
            expected.guards().stream().filter(guard::isSameTrigger).forEach(wanted -> {
                definitions.add(wanted.definition());
                functions.add(expected.functionDefinition(wanted));
            });
        }
        if (definitions.isEmpty()) {
            // Only an earlier declaration needed this trigger.
            return Optional.empty();
        }
        return guard.lostBy()
                .or(guard::disabledBy)
                .or(() -> guard.replacedBy().filter(any -> !definitions.contains(guard.definition())))
                .or(() -> state.functionReplacedBy(guard)
                        .filter(any -> !functions.contains(state.functionDefinition(guard))));
    }

    private static Finding finding(GuardedTable table, Cause cause, List<String> triggers) {
        String message = "This statement " + cause.action() + (triggers.size() == 1 ? " the guard " : " the guards ")
                + String.join(", ", triggers) + ". No later migration restores the guards that the declaration of "
                + table.name() + " needs.";
        return finding(table, cause, message, REMEDY);
    }

    private static Finding finding(GuardedTable table, Cause cause, String message, String remedy) {
        Tokens at = cause.at();
        return Finding.of(
                        Rule.BrokenGuard,
                        new FileRange(cause.path(), ParsedScript.start(at), ParsedScript.end(at)),
                        Optional.of(table.name().toString()),
                        message,
                        Fix.of(remedy))
                .about(StatementDigest.of(at.list().stream().map(Token::value)));
    }
}
