package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#JobInTransaction}. */
@BugPattern(summary = "A job starts inside another transaction, and therefore throws", severity = ERROR)
public final class JobInTransaction extends FencingCheck {}
