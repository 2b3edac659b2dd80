package dev.fencing.sqlrules.check;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.context.DeclaredTable;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.message.Diagnostic;
import dev.fencing.sqlrules.message.Messages;
import dev.fencing.sqlrules.parse.ParsedScript.Step;
import dev.fencing.sqlrules.result.PendingResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reports {@code EpochReset} when a migration overwrites the epochs stored in a fenced table but not the claim counter,
 * or the reverse. The claim counter is the claim table's epoch column, or a sequence.
 */
final class EpochResetRules {

    private final Declarations declarations;
    private final SqlOrigin origin;
    private final List<Reset> resets = new ArrayList<>();
    private boolean counterSet;

    /** A statement that sets the epochs of a table and nothing else. */
    private record Reset(PendingResult pending, DeclaredTable table) {}

    EpochResetRules(Declarations declarations, SqlOrigin origin) {
        this.declarations = declarations;
        this.origin = origin;
    }

    /**
     * Whether an unfenced write is an epoch reset: an UPDATE that sets only the epoch column. In Java code, such an
     * UPDATE is reported as an ordinary unfenced write instead.
     */
    static boolean isReset(DeclaredWrite write, SqlOrigin origin) {
        return !(origin instanceof SqlOrigin.Code)
                && write.setsOnlyEpoch()
                && !(write.target().declared() instanceof DeclaredTable.Claims claims
                        && claims.table().hasTicket());
    }

    void add(PendingResult pending, DeclaredTable table) {
        resets.add(new Reset(pending, table));
    }

    /** Records whether a statement sets the claim counter in any way other than incrementing it. */
    void recordCounterChanges(Step step) {
        Tokens tokens = step.statement().tokens();
        counterSet |= tokens.is(0, "ALTER") && tokens.is(1, "SEQUENCE");
        for (int i = 0; i < tokens.size() && !counterSet; i++) {
            counterSet = tokens.is(i, "SETVAL") && tokens.is(i + 1, "(");
        }
        for (Write write : step.writes()) {
            if (write instanceof Write.Update update && update.target().name() instanceof Target.Name.Known known) {
                declarations.claim(known.table()).ifPresent(table -> counterSet |= setsCounter(update, table));
            }
        }
    }

    /** Whether the current migration has overwritten the epochs of a fenced table. */
    boolean setsStoredEpochs() {
        return resets.stream().anyMatch(reset -> reset.table() instanceof DeclaredTable.Fenced);
    }

    /**
     * Returns a result for each reset in the migration that just ended. A reset is a violation unless the migration set
     * both the stored epochs and the claim counter.
     */
    List<PendingResult> endMigration() {
        boolean epochsSet = setsStoredEpochs();
        counterSet |= resets.stream().anyMatch(reset -> reset.table() instanceof DeclaredTable.Claims);
        List<PendingResult> results = new ArrayList<>();
        for (Reset reset : resets) {
            boolean bothSet = reset.table() instanceof DeclaredTable.Claims ? epochsSet : counterSet;
            PendingResult pending = reset.pending();
            results.add(
                    pending.with(pending.kind(), bothSet ? Optional.empty() : Optional.of(diagnostic(reset.table()))));
        }
        resets.clear();
        counterSet = false;
        return results;
    }

    private Diagnostic diagnostic(DeclaredTable table) {
        return origin instanceof SqlOrigin.Mapper && table instanceof DeclaredTable.Fenced fenced
                ? Messages.resetInMapper(fenced.table(), origin)
                : Messages.reset(table);
    }

    private static boolean setsCounter(Write.Update update, ClaimTable table) {
        return update.assignments().stream()
                .anyMatch(each -> each.column().equals(table.epochColumn()) && !isIncrement(each));
    }

    private static boolean isIncrement(Assignment assignment) {
        Tokens value = assignment.added().orElse(assignment.value());
        if (assignment.added().isPresent()) {
            return value.size() == 1 && value.get(0).value().equals("1");
        }
        int size = value.size();
        return size >= 3
                && value.is(size - 2, "+")
                && value.get(size - 1).value().equals("1");
    }
}
