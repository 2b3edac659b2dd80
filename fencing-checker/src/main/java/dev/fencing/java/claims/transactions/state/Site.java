package dev.fencing.java.claims.transactions.state;

import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Span;

/**
 * A statement that a proof is about.
 *
 * @param root the expression of the first method through which it is reached
 * @param subject the table that it writes, or its role in the proof
 * @param managed whether JPA may put it off until the commit
 */
public record Site(Span root, Member member, Span at, String subject, boolean managed) {}
