package dev.fencing.code.commit.rows;

import dev.fencing.code.commit.state.Frame;
import dev.fencing.code.commit.state.State;
import dev.fencing.code.commit.state.Tracked;
import dev.fencing.code.tree.Expression;
import dev.fencing.table.ClaimTable;

/** Learns where Java compares a claim's epoch with that of its locked row. */
public interface ComparisonListener {

    void compared(Frame frame, Expression test, ClaimTable table, Tracked epoch, State state);
}
