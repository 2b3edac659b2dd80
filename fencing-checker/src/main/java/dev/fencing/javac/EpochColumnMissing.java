package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#EpochColumnMissing}. */
@BugPattern(summary = "The migrations never add the epoch column to a fenced table or claim table", severity = ERROR)
public final class EpochColumnMissing extends FencingCheck {}
