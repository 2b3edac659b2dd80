package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.WARNING;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#UnusedAllowance}. */
@BugPattern(summary = "An allowance suppresses no finding", severity = WARNING)
public final class UnusedAllowance extends FencingCheck {}
