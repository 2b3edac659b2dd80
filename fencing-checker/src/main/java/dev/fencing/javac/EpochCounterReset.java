package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#EpochCounterReset}. */
@BugPattern(summary = "The shared counter that epochs come from is restarted, set back or dropped", severity = ERROR)
public final class EpochCounterReset extends FencingCheck {}
