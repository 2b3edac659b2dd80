package dev.fencing.rule;

import dev.fencing.proof.ClaimSetting;
import dev.fencing.proof.ClaimVerdict;
import dev.fencing.proof.RoutineLock;
import dev.fencing.proof.RoutineLocks;
import dev.fencing.proof.Verdict.TokenUse;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.Lexer;
import dev.fencing.sql.Tokens;
import dev.fencing.table.ClaimTable;
import dev.fencing.write.Write;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Proves writes to claim tables with what the surrounding code establishes. */
final class ClaimRules {

    private static final Set<String> SIMULTANEOUS_ASSIGNMENT =
            Set.of("postgresql", "h2", "oracle", "sqlserver", "sqlite");

    private final Place place;
    private final TokenBindings bindings;
    private final EpochRestarts restarts;

    /** The last routine, by its statement and the text of its body. */
    private final Map<List<Object>, RoutineLocks> routine = new HashMap<>();

    ClaimRules(Place place, TokenBindings bindings, EpochRestarts restarts) {
        this.place = place;
        this.bindings = bindings;
        this.restarts = restarts;
    }

    ClaimSetting setting(Unit.Step step, Write write, Guards guards) {
        Dialect dialect = step.unit().source().dialect();
        boolean bound =
                place instanceof Place.Code && write.at().text() == step.unit().text();
        return new ClaimSetting(
                place instanceof Place.Code code && code.java().claims(),
                !SIMULTANEOUS_ASSIGNMENT.contains(dialect.id()),
                bound
                        ? token -> bindings.value(token, place.context())
                                .map(value -> ConfiguredTables.resolve(
                                        value, place.context().configuredTables(), guards))
                        : ClaimSetting.NONE.bound(),
                locks(step, write, dialect));
    }

    private List<RoutineLock> locks(Unit.Step step, Write write, Dialect dialect) {
        Tokens statement = step.statement().tokens();
        boolean quoted = write.at().text() != statement.text();
        if (write.surroundings().boundElsewhere() || (!quoted && write.at().start() == statement.start())) {
            return List.of();
        }
        List<Object> key = List.of(step, write.at().text());
        routine.keySet().retainAll(Set.of(key));
        // PostgreSQL, whose bodies are quoted, and Oracle run a routine in one transaction.
        return routine.computeIfAbsent(
                        key,
                        unused -> new RoutineLocks(
                                quoted ? Lexer.tokens(write.at().text(), dialect) : statement,
                                quoted || dialect.id().equals("oracle")))
                .before(write);
    }

    /** Checks what the statement alone does not show: its place, its bindings and the table's other statements. */
    Optional<Fault> check(Write.ToTable write, ClaimTable table, ClaimVerdict.Sound sound) {
        if (sound.startsAtConstant()) {
            restarts.addConstantClaim(table.name());
        }
        if (sound.claims()
                && place instanceof Place.Code code
                && code.java().moduleHasClaims()
                && !code.java().claims()) {
            return Optional.of(ClaimWords.claimOutside(table, code.java().method()));
        }
        return bindings.other(sound.uses().stream()
                        .filter(use -> use.role() == TokenUse.Role.COMPARED)
                        .toList())
                .map(what -> Words.boundToOther(Kinds.of(write), table.name(), what))
                .or(() -> bindings.other(sound.uses()).map(what -> ClaimWords.storesOther(table, what)))
                .or(() -> deletes(write) && restarts.addDelete(table.name())
                        ? Optional.of(ClaimWords.restart(table))
                        : Optional.empty())
                .or(() -> sound.acknowledges() && omitsKey(write, table)
                        ? Optional.of(ClaimWords.withoutKey(table))
                        : Optional.empty());
    }

    /** Only a declared key is required: a table with one row or a shared counter needs none. */
    private static boolean omitsKey(Write write, ClaimTable table) {
        boolean singleTable = (write instanceof Write.Update update
                        && update.others().isEmpty())
                || (write instanceof Write.Delete delete && delete.others().isEmpty());
        return singleTable
                && table.declaredKey().stream()
                        .anyMatch(column -> ClaimWords.condition(write).stream()
                                .flatMap(part -> part.list().stream())
                                .noneMatch(
                                        token -> token.isName() && token.value().equalsIgnoreCase(column)));
    }

    private static boolean deletes(Write write) {
        return write instanceof Write.Delete
                || (write instanceof Write.Merge merge
                        && merge.branches().stream().anyMatch(Write.Branch.Deletes.class::isInstance));
    }
}
