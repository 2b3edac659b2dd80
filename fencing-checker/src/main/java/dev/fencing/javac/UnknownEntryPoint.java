package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#UnknownEntryPoint}. */
@BugPattern(summary = "A fenced table is written from an entry point that may be a job", severity = ERROR)
public final class UnknownEntryPoint extends FencingCheck {}
