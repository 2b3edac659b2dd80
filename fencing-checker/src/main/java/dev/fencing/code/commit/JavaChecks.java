package dev.fencing.code.commit;

import dev.fencing.budget.Budget;
import dev.fencing.code.execution.Passage;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.RowLock;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lists the claim checks that compare an epoch in Java, for each method that begins a transaction with one. The rules
 * judge their conditions and the origins of their epochs, so a proof may rely only on those that are listed here.
 */
public final class JavaChecks {
    record Comparison(Position lock, Position test) {}

    private record Condition(Position lock, Set<String> tests) {}

    private final TransactionModel model;
    private final Map<Member, Search> searches = new LinkedHashMap<>();
    private @Nullable Set<Member> above;

    JavaChecks(TransactionModel model) {
        this.model = model;
    }

    /** Returns the locking queries that the checks of a method stand for, each with the expression that leads to it. */
    public Map<RowStatement, Span> in(Member member) {
        return search(member).map(each -> each.statements).orElse(Map.of());
    }

    /** Whether a method leads to a lock after which the epoch is compared, rightly or not. */
    public boolean areReachedFrom(Member member) {
        return above().contains(member);
    }

    /** Whether a method compares the epoch of an argument, or of its receiver. */
    boolean compares(Member member, int position) {
        return search(member).filter(each -> each.operands.contains(position)).isPresent();
    }

    boolean lists(List<Member> active, Comparison comparison) {
        return active.stream()
                .flatMap(each -> search(each).stream())
                .anyMatch(each -> each.isSound() && each.comparisons.getOrDefault(comparison, false));
    }

    boolean lists(List<Member> active, RowSource source, LockedRow row) {
        Set<String> tests = source.tests(row).collect(Collectors.toSet());
        return active.stream()
                .flatMap(each -> search(each).stream())
                .flatMap(each -> each.conditions.stream())
                .anyMatch(each -> each.lock().equals(source.at()) && tests.containsAll(each.tests()));
    }

    private Optional<Search> search(Member member) {
        return areReachedFrom(member) ? Optional.ofNullable(searches.get(member)) : Optional.empty();
    }

    private Set<Member> above() {
        if (above == null) {
            // The searches themselves rely on no such check.
            above = Set.of();
            if (model.sql.hasClaimTables()) {
                for (Member member : model.graph.members().toList()) {
                    if (Budget.separately(() -> mayHaveCheck(member)).orElse(false)) {
                        Search search = new Search();
                        search.isComplete = Interpreter.run(
                                model,
                                search,
                                member,
                                model.advice(member).isPresent() ? Passage.ALWAYS : Passage.NEVER);
                        search.dropUnused();
                        searches.put(member, search);
                    }
                }
                above = model.links()
                        .above(searches.values().stream()
                                .flatMap(each -> each.comparisons.keySet().stream())
                                .map(each -> each.lock().member()));
            }
        }
        return above;
    }

    private boolean mayHaveCheck(Member member) {
        return member.hasBody()
                && !member.isCompiled()
                && !model.claims(member)
                && (model.claimMethods().isGivenClaim(member)
                        || model.claimMethods().areReachedFrom(member))
                && model.mayBegin(member)
                && model.has(member, Effect.LOCKS_KEY);
    }

    private final class Search implements Goal {
        /** Whether the epoch of each comparison always comes from a parameter or a claim method. */
        private final Map<Comparison, Boolean> comparisons = new HashMap<>();

        private final Set<Condition> conditions = new HashSet<>();
        private final Map<RowStatement, Span> statements = new LinkedHashMap<>();
        private final Set<Integer> operands = new HashSet<>();
        private final Set<Integer> claimed = new HashSet<>();
        private final Set<Identity.Step> read = new HashSet<>();
        private final Set<Identity.Step> assigned = new HashSet<>();
        private final Map<Position, Span> roots = new HashMap<>();
        private boolean isComplete;
        private boolean checksInSql;
        private boolean mayWrite;

        /**
         * A comparison that only informs, as beside a check in SQL, is no step of the protocol. No proof relies on it
         * then.
         */
        void dropUnused() {
            if (!mayWrite
                    || (checksInSql
                            && conditions.stream().allMatch(each -> each.tests().size() == 1))) {
                restart();
            }
        }

        @Override
        public State.Result answered(Sent statement, Set<ClaimId> checked, State.Result result) {
            checksInSql |= !checked.isEmpty();
            mayWrite |= statement.texts().stream().noneMatch(each -> each.role().readsClaims());
            return result;
        }

        @Override
        public void handedOver(SourceCalls.Invocation call) {
            mayWrite |= (!call.body().syntax().isUsed(call.call())
                            && !call.body().types().callees().logs(call.call()))
                    || call.targets().stream().anyMatch(each -> model.has(each, Effect.DATABASE));
        }

        boolean isSound() {
            return isComplete && Collections.disjoint(read, assigned);
        }

        @Override
        public void restart() {
            conditions.clear();
            statements.clear();
        }

        @Override
        public boolean followsRows(TransactionModel model, Member first) {
            return true;
        }

        @Override
        public boolean isReachedFrom(Member member) {
            return model.has(member, Effect.LOCKS_KEY) || KeyFields.mayAssign(member, read);
        }

        @Override
        public State.Result claimed(State.Result result) {
            result.value().identity().ifPresent(each -> claimed.add(each.origin()));
            return result;
        }

        @Override
        public void assigned(KnownField field) {
            assigned.add(Identity.Step.of(field));
            mayWrite = true;
        }

        @Override
        public boolean isJudged(Interpreter run, Comparison comparison, Tracked epoch) {
            Optional<Integer> origin =
                    epoch.identity().map(each -> each.collection().orElse(each).origin());
            Optional<Integer> operand = origin.flatMap(run.keys::positionOf);
            boolean isKnown = epoch.epoch()
                    && (operand.isPresent() || origin.filter(claimed::contains).isPresent());
            operand.filter(any -> isKnown).ifPresent(operands::add);
            epoch.identity().ifPresent(each -> read.addAll(each.path()));
            return comparisons.merge(comparison, isKnown, Boolean::logicalAnd);
        }

        @Override
        public void compared(Frame frame, Expression test, ClaimTable table, Tracked epoch, State state) {
            roots.put(
                    new Position(frame.member(), test.span()),
                    frame.call().root().orElse(test.span()));
        }

        @Override
        public boolean isJudged(Interpreter run, RowSource source, LockedRow row) {
            conditions.add(new Condition(source.at(), source.tests(row).collect(Collectors.toSet())));
            statements.putIfAbsent(
                    new RowStatement(
                            "SELECT 1 FROM " + source.target() + source.where(row) + " FOR UPDATE",
                            source.mapping().namesEntity(),
                            RowLock.NONE,
                            RowStatement.Role.OTHER,
                            source.at(),
                            Optional.empty()),
                    row.all(LockedRow.Compared.class)
                            .map(each -> Objects.requireNonNull(roots.get(each.at())))
                            .min(Comparator.comparingInt(Span::start))
                            .orElseThrow());
            return true;
        }
    }
}
