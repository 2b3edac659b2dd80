package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#UnverifiableWrite}. */
@BugPattern(summary = "Code may write a protected table in a way that cannot be checked", severity = ERROR)
public final class UnverifiableWrite extends FencingCheck {}
