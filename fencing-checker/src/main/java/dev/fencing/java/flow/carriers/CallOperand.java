package dev.fencing.code.carriers;

import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.tree.Expression;

/**
 * The receiver or an argument of a call. {@code position} is an index, or
 * {@link dev.fencing.code.calls.TypedBody#RECEIVER}.
 */
public record CallOperand(Member member, Expression.Call call, int position, Arrival arrival) {

    public boolean isReceiver() {
        return position == TypedBody.RECEIVER;
    }
}
