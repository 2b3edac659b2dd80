package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.WARNING;

import com.google.errorprone.BugPattern;
import dev.fencing.rule.Rule;

/** The rule {@link Rule#UnverifiableSql}. */
@BugPattern(summary = "The SQL to be executed cannot be determined", severity = WARNING)
public final class UnverifiableSql extends FencingCheck {}
