package dev.fencing.java.flow.carriers;

import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Callee;
import java.util.List;

/** What a search asks the value analysis about the code that its object reaches. */
public interface FenceQuestions {

    /** The answers for an object that has no epoch. */
    FenceQuestions NONE = new FenceQuestions() {
        @Override
        public Use given(TypedBody body, Span expression) {
            return new Use(List.of(), List.of());
        }

        @Override
        public boolean presents(Callee callee, int position) {
            return false;
        }
    };

    /**
     * What a member does with a foreign object.
     *
     * @param presented where it presents the epoch
     * @param derived the expressions that have the same epoch, such as copies of the object
     */
    record Use(List<Span> presented, List<Expression> derived) {}

    /** Evaluates a member on the assumption that one of its expressions is foreign. */
    Use given(TypedBody body, Span expression);

    /** Whether a method presents the epoch of an argument, or of its receiver. */
    boolean presents(Callee callee, int position);
}
