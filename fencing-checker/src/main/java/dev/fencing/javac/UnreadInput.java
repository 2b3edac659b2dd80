package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.WARNING;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#UnreadInput}. */
@BugPattern(summary = "A file, or a part of one, may write and was not analysed", severity = WARNING)
public final class UnreadInput extends FencingCheck {}
