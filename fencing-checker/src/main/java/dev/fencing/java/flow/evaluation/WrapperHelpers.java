package dev.fencing.java.flow.evaluation;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.resolve.TypeScope;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows the MyBatis-Plus wrappers of a claim table through helpers. A helper that begins or continues one is
 * evaluated with each call. A private one that executes it has the statements that all of its callers complete.
 */
record WrapperHelpers(ProgramIndex module) {

    private record Active(Set<Member> helpers) {}

    static boolean isFollowed(MethodState body, Member helper) {
        return body.evaluation().followsWrappers() && new WrapperHelpers(body.module()).isFollowed(helper);
    }

    private boolean isFollowed(Member helper) {
        return executesGiven(helper)
                || (hasClaimTables() && isWrapper(new TypeScope(module, helper).result(helper.method())))
                || (helper.method().isVoid() && takesWrapper(helper));
    }

    /** Replaces what a helper's own evaluation has found, unless the statement of some caller is not known. */
    void complete(MethodState body) {
        Member helper = body.place()
                .member()
                .filter(each -> !body.isInlined() && body.evaluation().followsWrappers() && executesGiven(each))
                .orElse(null);
        // Evaluating a caller may ask for a summary of the helper.
        Set<Member> active = module.shared(Active.class, "", () -> new Active(new HashSet<>()))
                .helpers();
        if (helper != null && active.add(helper)) {
            try {
                complete(body, helper);
            } finally {
                active.remove(helper);
            }
        }
    }

    private void complete(MethodState body, Member helper) {
        Set<Member> above = Worklist.closure(
                List.of(helper), next -> executesGiven(next) ? calls(next).map(Mention::member) : Stream.empty());
        List<Mention> calls =
                above.stream().filter(this::executesGiven).flatMap(this::calls).toList();
        List<SqlUse> built = new ArrayList<>();
        for (Member caller : above.stream().filter(each -> !executesGiven(each)).toList()) {
            if (caller.field().isPresent() || !caller.hasBody()) {
                return;
            }
            MethodState evaluated =
                    EvaluatedBody.of(module, caller.in(), caller.method()).body();
            if (!followsAll(evaluated, calls)) {
                return;
            }
            built.addAll(evaluated.uses());
        }
        Map<Span, List<SqlUse>> byPlace = built.stream().collect(Collectors.groupingBy(SqlUse::at));
        byPlace.values()
                .removeIf(uses ->
                        !uses.stream().allMatch(use -> use.is(SqlUse.Trait.BUILT) && use.is(SqlUse.Trait.COUNTED)));
        // This includes the statements of further helpers, which are checked there.
        body.uses().removeIf(use -> byPlace.containsKey(use.at()));
        for (Expression.Call call : body.syntax().calls()) {
            Optional.ofNullable(byPlace.get(call.span())).ifPresent(uses -> {
                uses.forEach(use -> use.unmark(SqlUse.Trait.CHECKED_ELSEWHERE));
                uses.forEach(SqlUse.Trait.OF_HELPER::mark);
                body.executeOnly(call, uses);
            });
        }
    }

    /** A method reference, a recursive call and one beyond the limit on nested calls are not evaluated. */
    private boolean followsAll(MethodState body, List<Mention> calls) {
        Member member = body.place().member().orElseThrow();
        return calls.stream()
                .filter(call -> call.member().equals(member))
                .allMatch(call -> Optional.ofNullable(body.inlined().get(call.at()))
                        .filter(callee -> followsAll(callee, calls))
                        .isPresent());
    }

    private Stream<Mention> calls(Member helper) {
        return new Usages(module).callsAnywhere(helper);
    }

    private boolean executesGiven(Member helper) {
        return helper.method().isPrivate()
                && takesWrapper(helper)
                && calls(helper).findAny().isPresent();
    }

    /** The wrapper may also be that of a callback, as in {@code Consumer<UpdateWrapper<Job>>}. */
    private boolean takesWrapper(Member helper) {
        return hasClaimTables()
                && helper.method().parameters().stream()
                        .map(new TypeScope(module, helper)::resolve)
                        .anyMatch(type ->
                                isWrapper(type) || type.arguments().stream().anyMatch(this::isWrapper));
    }

    private boolean hasClaimTables() {
        return !EpochTypes.of(module).tables().isEmpty();
    }

    private boolean isWrapper(StaticType type) {
        return LibraryTypes.isConditionWrapper(type.name())
                && type.arguments().stream()
                        .flatMap(each -> Entities.of(module).ofRows(each.name()).stream())
                        .flatMap(entity -> entity.rows().stream())
                        .anyMatch(table -> EpochTypes.of(module).tables().stream()
                                .anyMatch(each -> each.name().name().equals(table.name())));
    }
}
