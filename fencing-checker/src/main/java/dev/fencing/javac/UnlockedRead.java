package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#UnlockedRead}. */
@BugPattern(summary = "A fenced write stores a value from a read that did not lock the row", severity = ERROR)
public final class UnlockedRead extends FencingCheck {}
