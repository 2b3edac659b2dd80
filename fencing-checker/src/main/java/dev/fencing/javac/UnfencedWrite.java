package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#UnfencedWrite}. */
@BugPattern(
        summary = "A fenced table is written outside a permitted method, or by a statement that cannot be fenced",
        severity = ERROR)
public final class UnfencedWrite extends FencingCheck {}
