package dev.fencing.javac;

import static com.google.errorprone.BugPattern.LinkType.CUSTOM;
import static com.google.errorprone.BugPattern.SeverityLevel.ERROR;

import com.google.errorprone.BugPattern;
import dev.fencing.rule.Rule;

/** The rule {@link Rule#UnparsableSql}. */
@BugPattern(
        summary = "A statement that may write a fenced table cannot be parsed",
        severity = ERROR,
        linkType = CUSTOM,
        link = Rule.EXPLAIN + "docs/rules/UnparsableSql.md")
public final class UnparsableSql extends FencingCheck {}
