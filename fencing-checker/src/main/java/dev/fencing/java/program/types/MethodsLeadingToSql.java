package dev.fencing.java.program.types;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.SqlAnnotations;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.values.Callee;
import java.util.List;
import java.util.Set;

/** Finds the methods of the sources that lead to a statement, so that no name can make them pass for harmless. */
public record MethodsLeadingToSql(ProgramIndex module) {

    private record Answers(Fixpoint<Callee, Boolean> byMethod) {}

    public boolean reachesStatement(Callee method) {
        if (method.isFencedWrite()) {
            return true;
        } else if (module.type(method.owner()).isEmpty()) {
            return false;
        }
        Answers answers = module.shared(
                Answers.class,
                "",
                () -> new Answers(new Fixpoint<>(
                        each -> Set.of(Budget.separately(() -> search(each)).orElse(true)))));
        return answers.byMethod().get(method).contains(true);
    }

    private boolean search(Callee method) {
        List<Member> bodies = module.methods().namedBodies(method);
        if (bodies.isEmpty()) {
            return new Repositories(module).isWriter(method.owner())
                    || EpochTypes.of(module).isMapperMethod(method.owner(), method.name())
                    || module.methods().signature(method).filter(this::hasSql).isPresent();
        }
        return bodies.stream()
                .map(each -> BodyTypes.in(module, each))
                .anyMatch(body -> body.syntax().calls().stream()
                        .anyMatch(
                                call -> body.callees().operations(call).stream().anyMatch(Operation::isSink)
                                        || body.callees().calls(call, this::reachesStatement)));
    }

    public boolean hasSql(Member method) {
        return method.method().annotations().stream()
                .anyMatch(each -> SqlAnnotations.holding(module.qualified(each.type(), method.in()), false)
                        .isPresent());
    }
}
