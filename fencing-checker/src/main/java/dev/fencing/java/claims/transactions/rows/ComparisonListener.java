package dev.fencing.java.claims.transactions.rows;

import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.sql.tables.ClaimTable;

/** Learns where Java compares a claim's epoch with that of its locked row. */
public interface ComparisonListener {

    void compared(Frame frame, Expression test, ClaimTable table, TrackedValue epoch, State state);
}
