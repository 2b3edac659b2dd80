package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#UnfencedAcknowledgement}. */
@BugPattern(summary = "A write to a claimed job does not compare the claim's epoch", severity = ERROR)
public final class UnfencedAcknowledgement extends FencingCheck {}
