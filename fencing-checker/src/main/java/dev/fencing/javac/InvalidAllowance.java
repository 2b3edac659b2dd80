package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#InvalidAllowance}. */
@BugPattern(summary = "An allowance has no reason, or is expired, misspelt or misplaced", severity = ERROR)
public final class InvalidAllowance extends FencingCheck {}
