package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#UnparsableSql}. */
@BugPattern(summary = "A statement that may write a fenced table cannot be parsed", severity = ERROR)
public final class UnparsableSql extends FencingCheck {}
