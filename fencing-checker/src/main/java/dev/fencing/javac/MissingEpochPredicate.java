package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#MissingEpochPredicate}. */
@BugPattern(summary = "The condition of a write does not prove that the row's epoch is older", severity = ERROR)
public final class MissingEpochPredicate extends FencingCheck {}
