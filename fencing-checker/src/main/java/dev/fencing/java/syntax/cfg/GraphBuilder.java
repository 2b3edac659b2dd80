package dev.fencing.java.syntax.cfg;

import dev.fencing.java.syntax.cfg.Edge.Kind;
import dev.fencing.java.syntax.tree.Cases;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Translates statements into a graph with jump, exception and short-circuit edges. */
final class GraphBuilder {

    /**
     * Finally blocks nested deeper than this are shared by all exits, which is less precise but keeps the graph linear.
     */
    private static final int MAX_COPIED_FINALLY_DEPTH = 2;

    private static final String RETURN = "return";
    private static final String THROW = "throw";
    private static final String BREAK = "break ";
    private static final String CONTINUE = "continue ";

    /** An edge whose target does not exist yet. */
    private record Exit(Node from, Kind kind) {}

    private record Jump(String target, List<Exit> exits) {}

    private final List<Node> nodes = new ArrayList<>();
    private final List<Jump> jumps = new ArrayList<>();
    private List<Exit> open = new ArrayList<>();
    private int tryDepth;
    private int finallyDepth;

    GraphBuilder() {
        add(new Instruction.Skip());
    }

    ControlFlowGraph build(Statement body) {
        statement(body);
        return finish();
    }

    ControlFlowGraph build(Expression.Switch expression) {
        cases(expression.selector(), expression.cases(), new Statement.Run(expression.span(), expression));
        return finish();
    }

    ControlFlowGraph buildRepeating(Statement body) {
        Node head = add(new Instruction.Skip());
        statement(body);
        land(0, RETURN);
        connect(add(new Instruction.Skip()), Kind.NORMAL, head);
        open = exits(head, Kind.NORMAL);
        return finish();
    }

    private ControlFlowGraph finish() {
        land(0, RETURN);
        add(new Instruction.Skip());
        return new ControlFlowGraph(List.copyOf(nodes));
    }

    private void statement(Statement statement) {
        statement(statement, List.of());
    }

    private void statement(Statement statement, List<String> labels) {

        if (statement instanceof Statement.Block block) {
            NamedConditions.inlined(block).forEach(this::statement);

        } else if (statement instanceof Statement.If branch) {
            branch(branch);
        } else if (statement instanceof Statement.Loop loop) {
            loop(loop, labels);

        } else if (statement instanceof Statement.Try attempt) {
            attempt(attempt);
        } else if (statement instanceof Statement.Choose choose) {
            cases(choose.selector(), choose.cases(), choose);

        } else if (statement instanceof Statement.Labeled labeled) {
            int firstJump = jumps.size();
            statement(
                    labeled.body(),
                    Stream.concat(labels.stream(), Stream.of(labeled.label())).toList());
            land(firstJump, BREAK + labeled.label());
        } else if (statement instanceof Statement.Leave leave) {
            jump((leave.again() ? CONTINUE : BREAK) + leave.label());
        } else {
            add(new Instruction.Execute(statement));
            if (statement instanceof Statement.Return || statement instanceof Statement.Yield) {
                jump(RETURN);
            } else if (statement instanceof Statement.Throw) {
                open = new ArrayList<>();
            }
        }
    }

    /** Iterates over {@code else if}, because generated chains can be longer than the stack is deep. */
    private void branch(Statement.If first) {
        List<Exit> ends = new ArrayList<>();
        Optional<Statement> next = Optional.of(first);
        while (next.isPresent() && next.get() instanceof Statement.If branch) {
            List<Exit> otherwise = condition(branch.condition(), true, branch);
            statement(branch.then());
            ends.addAll(open);
            open = otherwise;
            next = branch.otherwise();
        }
        next.ifPresent(this::statement);
        open.addAll(0, ends);
    }

    /** Continues where the condition has the wanted value, and returns the other exits. */
    private List<Exit> condition(Expression condition, boolean wanted, Statement owner) {
        if (condition instanceof Expression.Operation operation) {
            if (operation.operator().equals("!")) {
                return condition(operation.operands().get(0), !wanted, owner);
            }
            boolean and = operation.operator().equals("&&");
            if (and || operation.operator().equals("||")) {
                List<Exit> shortCircuit = new ArrayList<>();
                operation.operands().forEach(operand -> shortCircuit.addAll(condition(operand, and, owner)));
                if (and == wanted) {
                    return shortCircuit;
                }
                List<Exit> others = open;
                open = shortCircuit;
                return others;
            }
        }
        Node test = add(new Instruction.Branch(condition, owner));
        open = exits(test, wanted ? Kind.TRUE : Kind.FALSE);
        return exits(test, wanted ? Kind.FALSE : Kind.TRUE);
    }

    private void loop(Statement.Loop loop, List<String> labels) {
        int firstJump = jumps.size();
        if (loop.over().isEmpty()) {
            loop.before().forEach(this::statement);
        }
        add(new Instruction.EnterLoop(loop));
        Node head = add(new Instruction.LoopHead(loop));
        open = exits(head, Kind.TRUE);
        List<Exit> ends = exits(head, Kind.FALSE);
        Optional<Expression> test = loop.condition().filter(each -> !Trees.isLiteral(each, "true"));
        if (loop.conditionFirst()) {
            test.ifPresent(each -> ends.addAll(condition(each, true, loop)));
        }
        statement(loop.body());
        land(firstJump, CONTINUE);
        labels.forEach(label -> land(firstJump, CONTINUE + label));
        loop.after().forEach(update -> statement(new Statement.Run(update.span(), update)));
        if (!loop.conditionFirst()) {
            test.ifPresent(each -> ends.addAll(condition(each, true, loop)));
        }
        connect(add(new Instruction.LoopEnd(loop)), Kind.NORMAL, head);
        open = ends;
        land(firstJump, BREAK);
    }

    private void cases(Expression selector, List<Statement.Case> cases, Statement owner) {
        int firstJump = jumps.size();
        List<Exit> unmatched = exits(add(new Instruction.Select(selector)), Kind.NORMAL);
        List<Exit> fallingThrough = List.of();
        boolean hasDefault = false;
        for (Statement.Case each : cases) {
            open = new ArrayList<>(unmatched);
            if (each.labels().isEmpty()) {
                hasDefault = true;
            } else {
                Instruction.Match test = new Instruction.Match(selector, Cases.labels(each), owner);
                Node match = add(test);
                open = exits(match, Kind.TRUE);
                unmatched = test.isTotal() ? new ArrayList<>() : exits(match, Kind.FALSE);
                Optional<Expression> guard = Cases.guard(each);
                if (guard.isPresent()) {

                    unmatched.addAll(condition(guard.get(), true, owner));
                }
            }
            open.addAll(fallingThrough);
            each.body().forEach(this::statement);
            if (each.arrow()) {
                jump(BREAK);
            }
            fallingThrough = open;
        }
        land(firstJump, BREAK);
        if (!hasDefault && owner instanceof Statement.Choose) {
            open.addAll(unmatched);
        }
    }

    private void attempt(Statement.Try attempt) {
        int firstJump = jumps.size();

        int handlers = attempt.catches().isEmpty() && attempt.last().isEmpty() ? 0 : 1;
        tryDepth += handlers;
        add(new Instruction.Skip());
        attempt.resources().forEach(this::statement);
        statement(attempt.body());

        if (!attempt.catches().isEmpty()) {
            List<Exit> ends = open;
            open = new ArrayList<>();
            land(firstJump, THROW);
            Node dispatch = add(new Instruction.Skip());
            for (Statement.Catch clause : attempt.catches()) {
                open = exits(dispatch, Kind.NORMAL);
                add(new Instruction.Catch(clause));
                statement(clause.body());

                ends.addAll(open);
            }
            open = ends;
        }
        tryDepth -= handlers;
        attempt.last().ifPresent(block -> finallyBlock(block, firstJump));
    }

    /** Copies the block for each jump target, so that the state of an exception does not reach the normal exit. */
    private void finallyBlock(Statement.Block block, int firstJump) {
        Map<String, List<Exit>> byTarget = new LinkedHashMap<>();
        List<Jump> leaving = jumps.subList(firstJump, jumps.size());
        leaving.forEach(jump -> byTarget.computeIfAbsent(jump.target(), key -> new ArrayList<>())
                .addAll(jump.exits()));
        leaving.clear();
        finallyDepth++;
        if (finallyDepth > MAX_COPIED_FINALLY_DEPTH) {
            byTarget.values().forEach(open::addAll);
            statement(block);
            byTarget.keySet().forEach(target -> jumps.add(new Jump(target, List.copyOf(open))));
        } else {
            List<Exit> normal = open;
            byTarget.forEach((target, exits) -> {
                open = exits;
                statement(block);
                jump(target);
            });
            open = normal;
            statement(block);
        }
        finallyDepth--;
    }

    private Node add(Instruction instruction) {
        Node node = new Node(nodes.size(), instruction, finallyDepth > 0);
        nodes.add(node);

        open.forEach(exit -> connect(exit.from(), exit.kind(), node));
        open = exits(node, Kind.NORMAL);
        if (tryDepth > 0) {
            jumps.add(new Jump(THROW, exits(node, Kind.EXCEPTION)));
        }
        return node;
    }

    private void jump(String target) {
        jumps.add(new Jump(target, open));
        open = new ArrayList<>();
    }

    /** Lets the jumps to a target continue at the next node. */
    private void land(int firstJump, String target) {
        List<Jump> candidates = jumps.subList(firstJump, jumps.size());
        open.addAll(
                0,
                candidates.stream()
                        .filter(jump -> jump.target().equals(target))
                        .flatMap(jump -> jump.exits().stream())
                        .toList());
        candidates.removeIf(jump -> jump.target().equals(target));
    }

    private static List<Exit> exits(Node from, Kind kind) {
        return new ArrayList<>(List.of(new Exit(from, kind)));
    }

    private static void connect(Node from, Kind kind, Node to) {
        Edge edge = new Edge(from, kind, to);
        from.outgoing.add(edge);
        to.incoming.add(edge);
    }
}
