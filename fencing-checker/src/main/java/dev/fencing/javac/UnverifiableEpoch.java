package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#UnverifiableEpoch}. */
@BugPattern(summary = "The origin of a bound epoch cannot be determined", severity = ERROR)
public final class UnverifiableEpoch extends FencingCheck {}
