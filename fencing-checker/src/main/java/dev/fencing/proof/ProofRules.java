package dev.fencing.proof;

import java.util.Set;

/**
 * The settings for checking a write that depend on where the SQL appears and which database runs it.
 *
 * @param newRowsStartAtZero whether an {@code INSERT … VALUES} may omit the epoch or set it to 0; true in scripts and
 *     migrations outside routines, never in Java
 * @param placeholdersAreOneEpoch whether all {@code ?} count as the same epoch because their bindings are unknown;
 *     known bindings are checked instead
 * @param pipesMayBeOr whether {@code ||} may mean OR, as in MySQL, instead of concatenation
 * @param writesTakeTurns whether the database serialises writes, as SQLite does, so that a subquery's result still
 *     holds when the row is written
 * @param claimTables the names of the declared claim tables
 */
public record ProofRules(
        boolean newRowsStartAtZero,
        boolean placeholdersAreOneEpoch,
        boolean pipesMayBeOr,
        boolean writesTakeTurns,
        Set<String> claimTables) {

    public static final ProofRules SCRIPT = new ProofRules(true, true);
    public static final ProofRules ROUTINE = new ProofRules(false, true);
    public static final ProofRules CODE = new ProofRules(false, true);

    /** Creates the rules for SQL whose database is unknown: {@code ||} may mean OR, and writes may run concurrently. */
    public ProofRules(boolean newRowsStartAtZero, boolean placeholdersAreOneEpoch) {
        this(newRowsStartAtZero, placeholdersAreOneEpoch, true, false, Set.of());
    }

    /** Returns a copy that says whether the database runs only one write at a time, as SQLite does. */
    public ProofRules withWritesTakingTurns(boolean writesTakeTurns) {
        return new ProofRules(newRowsStartAtZero, placeholdersAreOneEpoch, pipesMayBeOr, writesTakeTurns, claimTables);
    }

    /** Returns a copy with the given claim tables. */
    public ProofRules withClaimTables(Set<String> names) {
        return new ProofRules(newRowsStartAtZero, placeholdersAreOneEpoch, pipesMayBeOr, writesTakeTurns, names);
    }
}
