package dev.fencing.code.commit;

import dev.fencing.code.tree.Expression;
import dev.fencing.table.ClaimTable;

/** Learns where Java compares a claim's epoch with that of its locked row. */
interface ComparisonListener {

    void compared(Frame frame, Expression test, ClaimTable table, Tracked epoch, State state);
}
