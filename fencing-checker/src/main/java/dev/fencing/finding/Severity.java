package dev.fencing.finding;

/** The severity of a finding. */
public enum Severity {
    ERROR,
    WARNING,
    /** Not reported. */
    OFF
}
