package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.WARNING;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#UnmediatedEffect}. */
@BugPattern(summary = "An external side effect has no idempotency key or precondition", severity = WARNING)
public final class UnmediatedEffect extends FencingCheck {}
