package dev.fencing.java.program.assumptions;

/**
 * The premises of {@code @FencingAssumption}. The checker has its own copy, because it may run beside older
 * annotations.
 */
public enum Premise {
    SAME_JOB,
    FRESH_ENTITY,
    NO_FURTHER_WORK,
    SQL_CHECKS_CLAIM,
    SAME_TRANSACTION,
    SAVES_LOCKED_JOB
}
