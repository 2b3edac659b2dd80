package dev.fencing.java.reporting.file;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.state.EnclosingMember;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.scope.BodySyntax;
import java.util.List;
import java.util.function.Supplier;

/**
 * A member with the budget that its evaluation and its check share.
 *
 * @param bodies one for each receiver type that matters; none if the evaluation exhausted the budget
 * @param seekingNames evaluates them again for {@code ComputedNames}
 */
public record EvaluatedMember(
        Member member,
        EnclosingMember place,
        Budget budget,
        List<MethodState> bodies,
        Supplier<List<MethodState>> seekingNames) {
    /** Returns the qualified name, such as {@code shop.Stock.reserve}. */
    public String name() {
        String method = KotlinLibrary.sourceName(member.method().name());
        return member.className()
                + member.field()
                        .map(field -> "." + field.name())
                        .orElse(
                                method.equals(BodySyntax.CONSTRUCTOR)
                                                && place.method().isEmpty()
                                        ? ""
                                        : "." + method);
    }

    /** Whether it has statements, rather than only annotations. */
    public boolean hasCode() {
        return budget.isExhausted()
                || bodies.stream().anyMatch(body -> !body.code().isEmpty());
    }
}
