package dev.fencing.rule;

/** The severity of a finding. */
public enum Severity {
    ERROR,
    WARNING,
    /** Not reported. */
    OFF
}
