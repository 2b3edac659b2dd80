package dev.fencing.code.checks.file;

import dev.fencing.budget.Budget;
import dev.fencing.code.checks.sql.ComputedNames;
import dev.fencing.code.library.KotlinLibrary;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.state.EnclosingMember;
import dev.fencing.code.state.MethodState;
import java.util.List;
import java.util.function.Supplier;

/**
 * A member with the budget that its evaluation and its check share.
 *
 * @param bodies one for each receiver type that matters; none if the evaluation exhausted the budget
 * @param seekingNames evaluates them again for {@link ComputedNames}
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
