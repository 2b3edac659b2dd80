package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.WARNING;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#RevivedJob}. */
@BugPattern(summary = "An expired lease makes a finished job run again", severity = WARNING)
public final class RevivedJob extends FencingCheck {}
