package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#EpochColumnChanged}. */
@BugPattern(
        summary = "An epoch column, or a fenced table, is dropped, renamed, narrowed or made nullable",
        severity = ERROR)
public final class EpochColumnChanged extends FencingCheck {}
