package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#EpochNotFromClaim}. */
@BugPattern(summary = "The epoch does not come from the claim", severity = ERROR)
public final class EpochNotFromClaim extends FencingCheck {}
