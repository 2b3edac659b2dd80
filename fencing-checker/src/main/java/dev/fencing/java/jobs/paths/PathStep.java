package dev.fencing.java.jobs.paths;

import dev.fencing.finding.Rule;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import java.util.Optional;

/**
 * A place in a member from which a write is reached.
 *
 * @param reach the write, as the member's callers see it
 * @param start how the path begins, if it begins here whoever calls the member
 */
public record PathStep(Member member, Expression at, Reach reach, Optional<Start> start, Next next) {

    /** Identifies a step, even if javac converts its file twice. */
    public record Key(Member member, Span span, Reach reach, Optional<Start> start, Object next) {}

    public Key key() {
        return new Key(
                member,
                at.span(),
                reach,
                start,
                next instanceof Own own ? own.write().subject() : next);
    }

    /** Returns the name of the table that is written. */
    public String table() {
        return reach.table().name().toString();
    }

    /** Returns the write, if the member makes it itself. */
    public Optional<PathWrite> own() {
        return next instanceof Own own ? Optional.of(own.write()) : Optional.empty();
    }

    /** Returns the rule under which a rejected path is reported here. */
    public Rule rule() {
        return own().map(PathWrite::rule)
                .orElse(reach.open().isPresent() ? Rule.UnverifiableWrite : Rule.UnfencedWrite);
    }

    /** What comes next on the way to the write. */
    public sealed interface Next {}

    /** The member itself writes. */
    public record Own(PathWrite write) implements Next {}

    /** The call itself breaks a rule that the generic callee, which sees the write as {@code reach}, has left to it. */
    public record Refused(Reach reach) implements Next {}

    /** A callee reaches the write, and sees it as {@code reach}. */
    public record Call(Member callee, Reach reach) implements Next {}
}
