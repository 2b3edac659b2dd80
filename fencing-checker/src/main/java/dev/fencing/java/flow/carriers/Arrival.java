package dev.fencing.java.flow.carriers;

import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Expression;
import java.util.stream.Stream;

/**
 * The calls through which a search has followed its object into a member. The member's other callers do not pass it.
 */
public record Arrival(SearchFrames frames, SearchFrame frame) {

    /** Whether the member has the object whoever calls it, because it makes the object or takes it from a field. */
    public boolean isForAnyCaller() {
        return frame.isOpen();
    }

    /** Returns how the object has come into a caller. Returns nothing unless that call passes it to the member. */
    public Stream<Arrival> through(Member caller, Expression call) {
        return isForAnyCaller()
                ? Stream.empty()
                : frames.callers(frame).stream()
                        .filter(site -> site.frame().member().equals(caller)
                                && site.at().span().equals(call.span()))
                        .map(site -> new Arrival(frames, site.frame()));
    }
}
