package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#IneffectiveDeclaration}. */
@BugPattern(summary = "An annotation does not protect the table that its code uses", severity = ERROR)
public final class IneffectiveDeclaration extends FencingCheck {}
