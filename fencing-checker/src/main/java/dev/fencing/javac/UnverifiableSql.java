package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#UnverifiableSql}. */
@BugPattern(summary = "The SQL to be executed cannot be determined", severity = ERROR)
public final class UnverifiableSql extends FencingCheck {}
