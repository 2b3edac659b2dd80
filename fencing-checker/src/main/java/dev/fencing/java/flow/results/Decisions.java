package dev.fencing.java.flow.results;

import dev.fencing.java.flow.results.Rejection.Phase;
import dev.fencing.java.flow.results.RejectionFact.Dependence;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.syntax.cfg.Edge.Kind;
import dev.fencing.java.syntax.cfg.Instruction;
import dev.fencing.java.syntax.cfg.Node;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides a branch for a rejected write, and derives what is control dependent on it. */
final class Decisions {

    private Decisions() {}

    /** Returns the edges that the path takes. */
    static List<Kind> take(Node node, RejectionFact condition, PathState path) {
        Rejection rejection = path.rejection;
        boolean holds = condition.truth().orElse(true);
        Kind taken = holds ? Kind.TRUE : Kind.FALSE;
        if (condition.dependence() == Dependence.NONE) {
            if (condition.equals(RejectionFact.ANY_APPLIED)) {
                path.mistaken(Mistake.COMBINED);
            }
            if (path.phase.isUntested() && condition.truth().isPresent()) {
                return List.of(taken);
            }
            unrelated(node, condition, path);
            return List.of(Kind.TRUE, Kind.FALSE);
        }

        Set<Node> rejected = node.reachableBy(taken);
        Set<Node> applied = node.reachableBy(holds ? Kind.FALSE : Kind.TRUE);
        // A test that fails only an applied write, such as "if (rows > 0) throw", lets the rejection pass.
        if (condition.truth().isPresent()
                && fails(node, applied)
                && !fails(node, rejected)
                && !(node.successor(taken).orElse(node).instruction() instanceof Instruction.Execute next
                        && RejectionFlow.givesUp(next.statement()))
                && !path.variables.containsKey(RejectionFlow.CAUGHT)) {
            path.mistaken(Mistake.INVERTED);
            return List.of(taken);
        }
        path.use(condition);
        node.successor(taken).ifPresent(rejection.targets::add);
        Set<Node> common = new HashSet<>(rejected);
        common.retainAll(applied);
        rejected.removeAll(common);
        applied.removeAll(common);
        // What follows a loop over elements is no reaction to a break, because it also runs after the last element.
        int end = applied.stream()
                .filter(each -> each.instruction() instanceof Instruction.LoopEnd last
                        && last.loop().span().contains(rejection.origin)
                        && visitsElements(last.loop()))
                .mapToInt(Node::index)
                .min()
                .orElse(Integer.MAX_VALUE);
        rejected.stream()
                .filter(each -> each.index() < end || each.isInFinally())
                .forEach(rejection.reaction::add);
        if (condition.truth().isEmpty()) {
            rejection.reaction.addAll(applied);
            node.successor(Kind.FALSE).ifPresent(rejection.targets::add);
            path.advance(Phase.HANDLED);
            return List.of(Kind.TRUE, Kind.FALSE);
        }
        applied.forEach(skipped -> markChanged(skipped, path));
        // Two loops expect a count of 0: one that writes until nothing is left, and one that searches for a row.
        Optional<Statement.Loop> ifApplied = repeatedLoop(applied, rejection);
        Optional<Statement.Loop> ifRejected = repeatedLoop(rejected, rejection);
        boolean expected = ifApplied
                .filter(loop ->
                        ifRejected.stream().allMatch(outer -> outer.span().contains(loop.span())))
                .map(loop -> !visitsElements(loop))
                .orElse(ifRejected.filter(Decisions::visitsElements).isPresent());
        rejection.awaited |= ifRejected
                .filter(loop ->
                        ifApplied.stream().noneMatch(inner -> loop.span().contains(inner.span())))
                .filter(loop -> onlyRepeats(loop, rejection))
                .isPresent();
        path.advance(expected && path.phase == Phase.EXCUSED ? Phase.HANDLED : Phase.NOTICED);
        return List.of(taken);
    }

    /** A path may skip the test if the condition concerns a write: a null check, another count, a repeated guard. */
    private static void unrelated(Node node, RejectionFact condition, PathState path) {
        Rejection rejection = path.rejection;
        Instruction.Branch branch = node.instruction().test().orElse(null);
        if (branch == null) {
            return;
        }
        Expression test = branch.condition();
        List<String> names = Trees.find(test, Expression.class)
                .map(each -> Trees.nameOf(each) + Trees.methodOf(each))
                .toList();
        if (test.span().end() <= rejection.origin.start() && !path.mentionsResult(test)) {
            rejection.guards.add(names);
        } else if (path.phase.isUntested() || condition.equals(RejectionFact.ANY_APPLIED)) {
            List<Set<Node>> sides = List.of(node.reachableBy(Kind.TRUE), node.reachableBy(Kind.FALSE));
            List<Optional<Statement.Loop>> loops = sides.stream()
                    .map(side -> repeatedLoop(side, rejection))
                    .distinct()
                    .toList();
            boolean drains = loops.size() > 1
                    && !loops.stream().flatMap(Optional::stream).allMatch(Decisions::visitsElements);
            if (drains && condition.equals(RejectionFact.ANY_APPLIED)) {
                path.use(RejectionFact.SUM);
            } else if (sides.stream().noneMatch(side -> fails(node, side))
                    && (rejection.guards.contains(names)
                            || path.mentionsResult(test)
                            || rejection.related.test(test.span())
                            || names.stream().anyMatch(name -> Callbacks.flow(name) == Callbacks.Flow.MEASURE))) {
                path.advance(Phase.EXCUSED);
            }
        }
    }

    /** Whether one side of a branch always throws before the end of its statement. */
    private static boolean fails(Node node, Set<Node> side) {
        Node last = side.stream().max(Comparator.comparingInt(Node::index)).orElse(node);
        return last.instruction() instanceof Instruction.Execute end
                && node.instruction()
                        .test()
                        .filter(each ->
                                each.owner().span().contains(end.statement().span()))
                        .isPresent();
    }

    /** Later code can tell from a variable that the statement which changes it was skipped. */
    private static void markChanged(Node node, PathState path) {
        if (!(node.instruction() instanceof Instruction.Execute execute)
                || !(execute.statement() instanceof Statement.Run run)) {
            return;
        }
        Optional<Expression> target = Optional.empty();
        if (run.expression() instanceof Expression.Assignment assignment) {
            target = Optional.of(assignment.target());
        } else if (run.expression() instanceof Expression.Operation operation && !isLoopUpdate(node, run)) {
            target = operation.operands().stream().findFirst();
        } else if (run.expression() instanceof Expression.Call call
                && path.rejection.calls.flow(call) == Callbacks.Flow.STORE) {
            target = call.receiver();
        }
        target.map(PathState::nameOf)
                .ifPresent(name -> path.set(name, path.get(name).atLeast(Dependence.CONTROL)));
    }

    static boolean isLoopUpdate(Node node, Statement statement) {
        return node.successor(Kind.NORMAL).orElse(node).instruction() instanceof Instruction.LoopEnd end
                && !end.loop().body().span().contains(statement.span());
    }

    private static Optional<Statement.Loop> repeatedLoop(Set<Node> nodes, Rejection rejection) {
        return nodes.stream()
                .sorted(Comparator.comparingInt(Node::index))
                .flatMap(node ->
                        node.instruction() instanceof Instruction.LoopEnd end ? Stream.of(end.loop()) : Stream.empty())
                .filter(loop -> loop.span().contains(rejection.origin))
                .findFirst();
    }

    /** Whether a loop has no next element, no new claim, no fallback and no check of its claim. */
    private static boolean onlyRepeats(Statement.Loop loop, Rejection rejection) {
        CallFacts calls = rejection.calls;
        return loop.over().isEmpty()
                && !calls.claimsPerIteration(loop.span())
                && !changesArguments(loop, rejection)
                && Trees.find(loop, Expression.Call.class)
                        .filter(call -> !call.span().equals(rejection.origin))
                        .noneMatch(call -> Callbacks.advancesCursor(call.name())
                                || calls.hasEffect(call)
                                || calls.checksClaim(call)
                                || !calls.summary(call).equals(RejectionSummary.NONE));
    }

    /** A write with other arguments, such as the next index or a value that was read again, is another write. */
    private static boolean changesArguments(Statement.Loop loop, Rejection rejection) {
        Set<String> changed = Stream.concat(
                        Trees.find(loop, Expression.class)
                                .flatMap(each -> Trees.changedBy(each).stream())
                                .map(Trees::nameOf),
                        Trees.find(loop.body(), Statement.Local.class).map(Statement.Local::name))
                .collect(Collectors.toSet());
        return Trees.find(loop, Expression.Name.class)
                .anyMatch(name -> rejection.origin.contains(name.span()) && changed.contains(name.name()));
    }

    private static boolean visitsElements(Statement.Loop loop) {
        return loop.over().isPresent()
                || loop.condition().stream()
                        .flatMap(condition -> Trees.find(condition, Expression.Call.class))
                        .anyMatch(call -> Callbacks.advancesCursor(call.name()));
    }
}
