package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#UnfencedInsert}. */
@BugPattern(summary = "A worker's insert or upsert does not check its claim under a lock", severity = ERROR)
public final class UnfencedInsert extends FencingCheck {}
