package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#UnproxiedJob}. */
@BugPattern(summary = "A @FencedJob method runs without its proxy, and therefore without its lease", severity = ERROR)
public final class UnproxiedJob extends FencingCheck {}
