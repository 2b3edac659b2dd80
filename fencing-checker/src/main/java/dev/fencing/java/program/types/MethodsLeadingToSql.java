package dev.fencing.code.types;

import dev.fencing.budget.Budget;
import dev.fencing.code.cfg.Fixpoint;
import dev.fencing.code.library.Operation;
import dev.fencing.code.library.SqlAnnotations;
import dev.fencing.code.resolve.EpochTypes;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.value.Callee;
import java.util.List;
import java.util.Set;

/** Finds the methods of the sources that lead to a statement, so that no name can make them pass for harmless. */
public record DatabaseCallers(ProgramIndex module) {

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
