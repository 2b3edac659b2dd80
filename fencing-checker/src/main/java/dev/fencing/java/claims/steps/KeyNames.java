package dev.fencing.java.claims.steps;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.StatefulMethods;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.proof.claim.RowKeys;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives the expressions of a method their {@link KeyName}, to tell whether two statements select the same jobs.
 *
 * <pre>{@code
 * long id = job.getId();
 * jobs.claim(id);
 * return jobs.find(job.getId());   // the same name, and so the same row
 * }</pre>
 *
 * <p>A variable has the name of its value, and gets a new one with each assignment. A query, or an expression that is
 * not understood, is named by its position, and so matches only itself. Fields are assumed to keep their values, and
 * {@link KeyFunctions} judges the calls.
 */
public record KeyNames(MethodState body) {

    public KeyName of(Expression value) {
        // A name can double with each variable that it passes.
        KeyName name = name(value);
        Budget.spend(20L + name.text().length());
        return name;
    }

    private KeyName name(Expression value) {
        BodySyntax syntax = body.syntax();
        List<Expression> same = syntax.sources().operands(value);
        Optional<LocalVariable> variable = syntax.variable(value);
        if (same.size() == 1) {
            return of(same.get(0));
        } else if (variable.isPresent()) {
            return ofVariable(value, variable.get());
        } else if (value instanceof Expression.Call call) {
            return ofCall(call);
        } else if (value instanceof Expression.Text text) {
            return KeyName.literal(text.text().text());
        } else if (value instanceof Expression.Value literal) {
            return KeyName.literal(literal.asWritten().replace("L", ""));
        } else if (value instanceof Expression.Select select && !Trees.isThis(select.target())) {
            return of(select.target()).property(select.name());
        } else if (value instanceof Expression.Element element) {
            return of(element.array()).arrayElement(of(element.index()));
        } else if (value instanceof Expression.Array array && !array.elements().isEmpty()) {
            return KeyName.tuple(ofAll(array.elements()));
        } else if (value instanceof Expression.Concatenation sum) {
            return KeyName.tuple(ofAll(sum.parts()));
        }
        return Trees.nameOf(value).isEmpty() ? unique(value.span()) : KeyName.field(Trees.nameOf(value));
    }

    /** Translates the names in a callee to those of its arguments. */
    RowKeys at(Expression.Call call, RowKeys inCallee) {
        return withList(
                call, KeyName.replaceIn(inCallee, name -> name.withArguments(position -> ofArgument(call, position))));
    }

    private KeyName ofArgument(Expression.Call call, int position) {
        if (body.syntax().isReference(call)) {
            return referenceInput(call);
        }
        return position < call.arguments().size() ? of(call.arguments().get(position)) : KeyName.UNKNOWN;
    }

    /**
     * The placeholders of a list are often generated. Their values are then the only collection that the call has, or
     * the one from which its batch is filled.
     */
    RowKeys withList(Expression.Call call, RowKeys keys) {
        List<Statement.Loop> filling = body.syntax()
                .nodes(Statement.Loop.class)
                .filter(loop -> call.name().matches("execute.*Batch")
                        && Trees.find(loop, Expression.Call.class).anyMatch(each -> addsTo(call, each)))
                .toList();
        if (!filling.stream().allMatch(loop -> addsEach(loop, call))) {
            return KeyName.replaceIn(keys, any -> KeyName.UNKNOWN);
        }
        List<KeyName> lists = keys.isList()
                ? collectionsIn(call).toList()
                : filling.stream()
                        .flatMap(loop -> loop.over().stream())
                        .map(this::of)
                        .toList();
        return lists.size() == 1
                ? KeyName.replaceIn(keys, name -> name.equals(KeyName.UNKNOWN) ? lists.get(0) : name)
                : keys;
    }

    private boolean addsTo(Expression.Call batch, Expression code) {
        return code instanceof Expression.Call call
                && call.name().equals("addBatch")
                && call.receiver().map(this::of).equals(batch.receiver().map(this::of));
    }

    private boolean addsEach(Statement.Loop loop, Expression.Call batch) {
        return Trees.find(loop, Statement.Leave.class).findAny().isEmpty()
                && loop.body() instanceof Statement.Block block
                && block.statements().stream()
                        .anyMatch(each -> each instanceof Statement.Run run && addsTo(batch, run.expression()));
    }

    public Stream<KeyName> collectionsIn(Expression.Call call) {
        return call.arguments().stream()
                .filter(each -> isCollection(body.types().type(each).name())
                        || Trees.methodOf(each).equals("toArray"))
                .map(this::of)
                .distinct();
    }

    public static boolean isCollection(String type) {
        return Containers.isContainer(type) && !type.endsWith("Optional") && !Callbacks.isAsynchronous(type);
    }

    /** Whether a type holds several keys, rather than the columns of one row. */
    static boolean isSequence(String type) {
        return Stream.of("List", "Deque", "Queue", "SortedSet", "TreeSet", "Iterator")
                .anyMatch(type::endsWith);
    }

    /** Returns the variables that have no element besides those from which the named keys were taken. */
    public Stream<String> variablesBehind(KeyName keys) {
        BodySyntax syntax = body.syntax();
        return syntax.variables().stream()
                .flatMap(each -> syntax.uses(each.declaration()).stream())
                .filter(use -> keys.covers(of(use)))
                .map(Trees::nameOf)
                .distinct();
    }

    /** Returns the collection of which a loop visits every element, itself or by its index. */
    public static Optional<Expression> visitedBy(Statement.Loop loop) {
        Expression bound = upperBound(loop).orElse(null);
        if (bound instanceof Expression.Call size && size.name().equals("size")) {
            return size.receiver();
        } else if (bound instanceof Expression.Select length && length.name().equals("length")) {
            return Optional.of(length.target());
        }
        return loop.over();
    }

    /** Returns {@code n} for {@code for (int i = 0; i < n; i++)}. */
    private static Optional<Expression> upperBound(Statement.Loop loop) {
        if (loop.before().size() != 1
                || !(loop.before().get(0) instanceof Statement.Local index)
                || !(loop.condition().orElse(null) instanceof Expression.Operation test)) {
            return Optional.empty();
        }
        boolean startsAtZero =
                index.initializer().filter(first -> Trees.isLiteral(first, "0")).isPresent();
        boolean increments = loop.after().size() == 1
                && loop.after().get(0) instanceof Expression.Operation step
                && step.operator().contains("++")
                && Trees.nameOf(step.operands().get(0)).equals(index.name());
        boolean skips = Trees.find(loop.body(), Expression.class)
                .flatMap(each -> Trees.changedBy(each).stream())
                .anyMatch(each -> Trees.nameOf(each).equals(index.name()));
        boolean testsIndex = test.operator().equals("<")
                && Trees.nameOf(test.operands().get(0)).equals(index.name());
        return startsAtZero && increments && !skips && testsIndex
                ? Optional.of(test.operands().get(1))
                : Optional.empty();
    }

    private KeyName ofVariable(Expression use, LocalVariable variable) {
        BodySyntax syntax = body.syntax();
        long changes = syntax.uses(variable.declaration()).stream()
                .filter(each -> each.span().end() <= use.span().start()
                        && syntax.change(each).isPresent())
                .count();
        KeyName own = KeyName.variable(Trees.nameOf(use), changes, unique(variable.span()));
        int position = body.types().member().positionOf(variable);
        if (syntax.isReassigned(use)) {
            return own;
        } else if (position >= 0) {
            return KeyName.parameter(position);
        } else if (syntax.container(variable.declaration()).orElse(null) instanceof Statement.Loop loop) {
            return loop.over().map(this::of).orElse(own);
        }
        return syntax.inputOf(use)
                .flatMap(this::input)
                .or(() -> variable.initialValue()
                        .filter(value -> value.span().end() <= use.span().start()))
                .map(this::of)
                .orElse(own);
    }

    private KeyName referenceInput(Expression.Call call) {
        return body.syntax()
                .nodes(Expression.Reference.class)
                .filter(each -> each.span().equals(call.span()))
                .findFirst()
                .flatMap(this::input)
                .map(this::of)
                .orElse(KeyName.UNKNOWN);
    }

    /** Returns the collection whose elements a callback receives. */
    private Optional<Expression> input(Expression callback) {
        return body.syntax().consumer(callback).flatMap(call -> {
            if (QueryResults.bindsEach(call.name()) && call.arguments().size() == 4) {
                return Optional.of(call.arguments().get(1));
            }
            return Callbacks.flow(call.name()) != Callbacks.Flow.UNKNOWN ? call.receiver() : Optional.empty();
        });
    }

    private KeyName ofCall(Expression.Call call) {
        BodySyntax syntax = body.syntax();
        CallGraph graph = CallGraph.of(body.module());
        TypedBody typed = body.typed();
        KeyFunctions functions = new KeyFunctions(graph);
        String method = call.name();
        List<Expression> arguments = call.arguments();
        Expression receiver = call.receiver().orElse(null);
        if (!body.executedBy(call).isEmpty()
                || Callbacks.advancesCursor(method)
                || Containers.mutates(method)
                || new StatefulMethods(graph).mayVary(typed, call)) {
            return unique(call.span());
        } else if (body.types().isStatic(call) || receiver == null) {
            if (arguments.stream()
                            .anyMatch(each -> isCollection(typed.type(each).name()))
                    && functions.mayDropElements(typed, call)) {
                return KeyName.function(
                        method,
                        arguments.stream()
                                .map(each -> of(each).listElement(method, List.of()))
                                .toList());
            }
            // A conversion of a key gives the same value each time, but a generator does not.
            return arguments.isEmpty() ? unique(call.span()) : KeyName.function(method, ofAll(arguments));
        } else if (typed.targetsWithBody(call).isEmpty()
                && (Containers.collects(method)
                        || (method.equals("get") && arguments.isEmpty())
                        || method.matches("stream|list|toArray|toString|orElseThrow"))) {
            return of(receiver);
        } else if (method.equals("map") && arguments.size() == 1) {
            if (arguments.get(0) instanceof Expression.Reference getter) {
                return of(receiver).property(Names.property(getter.name()));
            }
            List<Expression> results = syntax.results(arguments.get(0));
            return results.size() == 1 ? of(results.get(0)) : unique(call.span());
        } else if (syntax.variable(Trees.root(call)).isEmpty()) {
            return arguments.isEmpty() && !Names.property(method).equals(method)
                    ? of(receiver).property(Names.property(method))
                    : unique(call.span());
        } else if (Containers.returnsElement(method, arguments.size()) || QueryResults.readsColumn(method)) {
            KeyName container = of(receiver);
            return isSequence(body.types().type(receiver).name())
                    ? container.listElement(method, ofAll(arguments))
                    : container.entry(method, ofAll(arguments));
        }
        return arguments.isEmpty() && !Containers.isTerminal(method)
                ? of(receiver).property(Names.property(method))
                : unique(call.span());
    }

    private List<KeyName> ofAll(List<Expression> values) {
        return values.stream().map(this::of).toList();
    }

    private KeyName unique(Span at) {
        return KeyName.opaque(body.place().in().type().name(), at);
    }
}
