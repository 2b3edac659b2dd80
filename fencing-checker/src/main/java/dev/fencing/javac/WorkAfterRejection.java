package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#WorkAfterRejection}. */
@BugPattern(
        summary = "The worker notices that a write was rejected, and repeats it or goes on to other writes",
        severity = ERROR)
public final class WorkAfterRejection extends FencingCheck {}
