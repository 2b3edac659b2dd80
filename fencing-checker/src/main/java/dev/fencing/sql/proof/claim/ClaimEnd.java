package dev.fencing.sql.proof.claim;

import dev.fencing.sql.BoundValue;
import dev.fencing.sql.proof.ProofRules;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.writes.Write;
import java.util.List;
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
                        table.hasStatus() ? Stream.empty() : change.to(table.leaseColumn()))
                .anyMatch(each -> each.value().size() == 1 && each.value().is(0, "NULL"));
        List<BoundValue.Constant> choices = change.to(table.statusColumn())
                .filter(each -> each.value().size() == 1)
                .flatMap(each -> each.value().parameters())
                .flatMap(token -> setting.bound().apply(token).stream())
                .flatMap(value -> value.choices().stream())
                .toList();
        return clears
                || change.status() == StatusValue.FREE
                || (!choices.isEmpty() && choices.stream().allMatch(each -> frees(update, table, scope, each)));
    }

    /** Whether an update leaves its row without a holder if its status is bound to a constant. */
    private static boolean frees(Write.Update update, ClaimTable table, Scope scope, BoundValue.Constant status) {
        ClaimSetting setting =
                ClaimSetting.of(token -> Optional.of(BoundValue.named("status").with(Optional.of(status))));
        return new RowChange(table, scope, RowChange.inlined(update.assignments(), table, setting)).status()
                == StatusValue.FREE;
    }
}
