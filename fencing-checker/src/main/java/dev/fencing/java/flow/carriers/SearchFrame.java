package dev.fencing.java.flow.carriers;

import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;

/**
 * A member as one search sees it. If the search has entered it through calls, it returns only to those, so a generic
 * helper does not mix a found job with a claimed one. Otherwise the frame is <em>open</em>, and returns to every
 * caller.
 */
record SearchFrame(TypedBody body, boolean isOpen) {

    SearchPlace at(Expression expression) {
        return new SearchPlace(this, expression);
    }

    /** Returns the object on which the member runs. */
    SearchPlace self() {
        return at(body.types().self());
    }

    Member member() {
        return body.member();
    }

    BodySyntax syntax() {
        return body.syntax();
    }

    BodyTypes types() {
        return body.types();
    }
}
