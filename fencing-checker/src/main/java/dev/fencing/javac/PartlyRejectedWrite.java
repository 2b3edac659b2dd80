package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#PartlyRejectedWrite}. */
@BugPattern(summary = "The count of a write to a list of keys is compared only with zero", severity = ERROR)
public final class PartlyRejectedWrite extends FencingCheck {}
