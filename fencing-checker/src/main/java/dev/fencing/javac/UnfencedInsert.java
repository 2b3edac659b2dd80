package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.WARNING;

import com.google.errorprone.BugPattern;
import dev.fencing.rule.Rule;

/** The rule {@link Rule#UnfencedInsert}. */
@BugPattern(summary = "A worker's insert or upsert does not check its claim under a lock", severity = WARNING)
public final class UnfencedInsert extends FencingCheck {}
