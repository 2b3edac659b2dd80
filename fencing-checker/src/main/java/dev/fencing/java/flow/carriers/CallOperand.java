package dev.fencing.java.flow.carriers;

import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Expression;

/**
 * The receiver or an argument of a call. {@code position} is an index, or
 * {@link dev.fencing.java.program.calls.TypedBody#RECEIVER}.
 */
public record CallOperand(Member member, Expression.Call call, int position, Arrival arrival) {

    public boolean isReceiver() {
        return position == TypedBody.RECEIVER;
    }
}
