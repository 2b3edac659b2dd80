package dev.fencing.code.carriers;

import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.types.BodyTypes;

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
