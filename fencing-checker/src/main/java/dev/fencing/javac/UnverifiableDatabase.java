package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#UnverifiableDatabase}. */
@BugPattern(summary = "A job may write a fenced table in another database than that of its lease", severity = ERROR)
public final class UnverifiableDatabase extends FencingCheck {}
