package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#IndirectWrite}. */
@BugPattern(summary = "A cascade, trigger or rule writes a fenced table without the predicate", severity = ERROR)
public final class IndirectWrite extends FencingCheck {}
