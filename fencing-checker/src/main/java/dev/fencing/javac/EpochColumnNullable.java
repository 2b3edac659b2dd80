package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.WARNING;

import com.google.errorprone.BugPattern;
import dev.fencing.rule.Rule;

/** The rule {@link Rule#EpochColumnNullable}. */
@BugPattern(summary = "A row whose epoch is NULL can never be written again", severity = WARNING)
public final class EpochColumnNullable extends FencingCheck {}
