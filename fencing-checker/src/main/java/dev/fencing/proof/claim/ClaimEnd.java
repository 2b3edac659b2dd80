package dev.fencing.proof.claim;

import dev.fencing.proof.ProofRules;
import dev.fencing.proof.Scope;
import dev.fencing.table.ClaimTable;
import dev.fencing.write.Write;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells the last statement of a holder from one after which it still holds the job, such as a renewal. */
public final class ClaimEnd {

    private ClaimEnd() {}

    /** Whether a write is known to leave its row finished, free or deleted. */
    public static boolean isMadeBy(Write write, ClaimTable table, ClaimSetting setting) {
        if (!(write instanceof Write.Update update)) {
            return write instanceof Write.Delete;
        }
        Scope scope = Scope.of(update, table.epochColumn(), Optional.empty(), update.others(), ProofRules.CODE);
        RowChange change = new RowChange(table, scope, RowChange.inlined(update.assignments(), table, setting));
        boolean clears = Stream.concat(
                        change.to(table.epochColumn()),
                        change.to(table.leaseColumn()).filter(any -> !table.hasStatus()))
                .anyMatch(each -> each.value().size() == 1 && each.value().is(0, "NULL"));
        return clears || change.status() == StatusValue.FREE;
    }
}
