package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#RepeatedKey}. */
@BugPattern(summary = "Two jobs of a claim table can have the same key", severity = ERROR)
public final class RepeatedKey extends FencingCheck {}
