package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#EpochReset}. */
@BugPattern(summary = "Stored epochs and the claim counter are not reset together", severity = ERROR)
public final class EpochReset extends FencingCheck {}
