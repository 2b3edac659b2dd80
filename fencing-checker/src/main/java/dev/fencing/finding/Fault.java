package dev.fencing.finding;

import java.util.Optional;

/**
 * What is wrong at a finding.
 *
 * @param table the table, as declared
 */
public record Fault(Optional<String> table, String message, FaultKind kind) {}
