package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.WARNING;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#MergedTransactions}. */
@BugPattern(summary = "A @FencedJob method merges a loop of transactions into one", severity = WARNING)
public final class MergedTransactions extends FencingCheck {}
