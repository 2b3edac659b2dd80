package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#FencedOutSwallowed}. */
@BugPattern(summary = "The worker retries or continues after being fenced out", severity = ERROR)
public final class FencedOutSwallowed extends FencingCheck {}
