package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#LostWork}. */
@BugPattern(summary = "A @FencedJob method can drop a call or a message whose work nobody does", severity = ERROR)
public final class LostWork extends FencingCheck {}
