package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#EpochColumnNullable}. */
@BugPattern(summary = "A row whose epoch is NULL can never be written again", severity = ERROR)
public final class EpochColumnNullable extends FencingCheck {}
