package dev.fencing.sql.proof;

import dev.fencing.sql.tables.Wording;
import java.util.Set;

/**
 * Options for the proofs. They depend on whether a write is in a script, a stored routine or Java code, and on its
 * database.
 *
 * @param newRowsStartAtZero whether an {@code INSERT … VALUES} may omit the epoch or set it to 0; true in scripts and
 *     migrations outside routines, never in Java
 * @param writesTakeTurns whether the database serialises writes, as SQLite does, so that a subquery's result still
 *     holds when the row is written
 * @param claimTables the names of the declared claim tables
 * @param wording how the reason in a verdict writes names and quotes SQL; it never affects what is proved
 */
public record ProofRules(
        boolean newRowsStartAtZero, boolean writesTakeTurns, Set<String> claimTables, Wording wording) {

    public static final ProofRules SCRIPT = new ProofRules(true);
    public static final ProofRules ROUTINE = new ProofRules(false);
    public static final ProofRules CODE = new ProofRules(false);

    /** Creates the rules for SQL whose database is unknown, so that writes may run concurrently. */
    public ProofRules(boolean newRowsStartAtZero) {
        this(newRowsStartAtZero, false, Set.of(), Wording.PLAIN);
    }

    /** Returns a copy that records whether the database runs only one write at a time, as SQLite does. */
    public ProofRules withWritesTakingTurns(boolean writesTakeTurns) {
        return new ProofRules(newRowsStartAtZero, writesTakeTurns, claimTables, wording);
    }

    /** Returns a copy with the given claim tables. */
    public ProofRules withClaimTables(Set<String> names) {
        return new ProofRules(newRowsStartAtZero, writesTakeTurns, names, wording);
    }

    /** Returns a copy whose verdicts write names and quote SQL as {@code other} does. */
    public ProofRules withWording(Wording other) {
        return new ProofRules(newRowsStartAtZero, writesTakeTurns, claimTables, other);
    }
}
