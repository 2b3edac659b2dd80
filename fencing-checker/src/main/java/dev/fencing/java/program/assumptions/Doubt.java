package dev.fencing.code.assumptions;

import dev.fencing.code.resolve.Member;
import dev.fencing.code.tree.Span;

/**
 * A place at which the check has lost sight, and the premise with which it can go on.
 *
 * @param member the method in which the user may assume that premise
 * @param fact what the user must verify, as a clause that follows "that"
 */
public record Doubt(Premise premise, Member member, Span at, String fact) {}
