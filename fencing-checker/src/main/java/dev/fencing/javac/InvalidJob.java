package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#InvalidJob}. */
@BugPattern(summary = "A @FencedJob declaration stops the application at startup", severity = ERROR)
public final class InvalidJob extends FencingCheck {}
