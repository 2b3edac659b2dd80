package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#UnfencedClaim}. */
@BugPattern(summary = "A claim does not increment the epoch, or does not require the job to be free", severity = ERROR)
public final class UnfencedClaim extends FencingCheck {}
