package dev.fencing.java.program.assumptions;

import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Span;

/**
 * A place at which the check has lost sight, and the premise with which it can go on.
 *
 * @param member the method in which the user may assume that premise
 * @param fact what the user must verify, as a clause that follows "that"
 */
public record Doubt(Premise premise, Member member, Span at, String fact) {}
