package dev.fencing.javac;

import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.finding.Rule;

/** The rule {@link Rule#MutableFencedEntity}. */
@BugPattern(summary = "A JPA mapping is incompatible with its table's fence", severity = ERROR)
public final class MutableFencedEntity extends FencingCheck {}
