package dev.fencing.java.program.types;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/** Selects the methods that may lead to a claim, by their names. */
public final class MethodsLeadingToClaims {

    private final ProgramIndex module;
    private final Set<String> names = new HashSet<>();

    private MethodsLeadingToClaims(ProgramIndex module) {
        this.module = module;
        Set<Member> seen = new HashSet<>(EpochTypes.of(module).claimMethods());
        for (Deque<Member> pending = new ArrayDeque<>(seen); !pending.isEmpty(); ) {
            Member callee = pending.pop();
            names.add(callee.method().name());
            module.mentions()
                    .find(callee.method().name())
                    .filter(use -> !seen.contains(use.member())
                            && Budget.separately(() -> mayCall(use, callee)).orElse(true))
                    .map(Mention::member)
                    .filter(seen::add)
                    .forEach(pending::add);
        }
    }

    public static MethodsLeadingToClaims of(ProgramIndex module) {
        return module.shared(MethodsLeadingToClaims.class, "", () -> new MethodsLeadingToClaims(module));
    }

    /** Whether some method of this name may run a claim. */
    public boolean has(String method) {
        return names.contains(method);
    }

    /** Without the types, one caller named {@code get} would select most of an application. */
    private boolean mayCall(Mention use, Member callee) {
        return new Usages(module).mayUse(use.member(), use.at(), Set.of(callee.className()));
    }
}
