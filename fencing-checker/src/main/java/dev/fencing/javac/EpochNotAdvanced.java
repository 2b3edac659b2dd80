package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#EpochNotAdvanced}. */
@BugPattern(summary = "A write does not store the claim's epoch", severity = ERROR)
public final class EpochNotAdvanced extends FencingCheck {}
