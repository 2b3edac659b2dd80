package dev.fencing.javac;

import static com.google.errorprone.BugPattern.LinkType.CUSTOM;
import static com.google.errorprone.BugPattern.SeverityLevel.WARNING;

import com.google.errorprone.BugPattern;
import dev.fencing.rule.Rule;

/** The rule {@link Rule#UnmediatedEffect}. */
@BugPattern(
        summary = "An external side effect has no idempotency key or precondition",
        severity = WARNING,
        linkType = CUSTOM,
        link = Rule.EXPLAIN + "docs/rules/UnmediatedEffect.md")
public final class UnmediatedEffect extends FencingCheck {}
