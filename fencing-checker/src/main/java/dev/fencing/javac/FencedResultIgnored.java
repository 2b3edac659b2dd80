package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#FencedResultIgnored}. */
@BugPattern(summary = "The result of a fenced write or an acknowledgement is ignored", severity = ERROR)
public final class FencedResultIgnored extends FencingCheck {}
