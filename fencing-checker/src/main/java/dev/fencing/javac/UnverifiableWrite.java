package dev.fencing.javac;

import static com.google.errorprone.BugPattern.LinkType.CUSTOM;
import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.rule.Rule;

/** The rule {@link Rule#UnverifiableWrite}. */
@BugPattern(
        summary = "Code may write a protected table in a way that cannot be checked",
        severity = ERROR,
        linkType = CUSTOM,
        link = Rule.EXPLAIN + "docs/rules/UnverifiableWrite.md")
public final class UnverifiableWrite extends FencingCheck {}
