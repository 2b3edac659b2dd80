package dev.fencing.code.checks.claims;

import dev.fencing.budget.Budget;
import dev.fencing.code.library.Callbacks;
import dev.fencing.code.library.Containers;
import dev.fencing.code.library.QueryResults;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.scope.LocalVariable;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import dev.fencing.proof.claim.RowKeys;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names the keys in a method, so that two expressions share a name only if they denote the same jobs. A collection has
 * the name of its elements, and a part of it has another. The first parameter is called <code>{0}</code>.
 */
record KeyNames(MethodState body) {

    private static final Pattern PARAMETER = Pattern.compile("\\{(\\d{1,3})}");

    String of(Expression value) {
        // A name can double with each variable that it passes.
        String name = name(value);
        Budget.spend(20L + name.length());
        return name;
    }

    private String name(Expression value) {
        BodySyntax syntax = body.types().syntax();
        List<Expression> same = syntax.sources().operands(value);
        Optional<LocalVariable> variable = syntax.variable(value);
        if (same.size() == 1) {
            return of(same.get(0));
        } else if (variable.isPresent()) {
            return ofVariable(value, variable.get());
        } else if (value instanceof Expression.Call call) {
            return ofCall(call);
        } else if (value instanceof Expression.Text text) {
            return "'" + text.text().text();
        } else if (value instanceof Expression.Value literal) {
            return "'" + literal.asWritten().replace("L", "");
        } else if (value instanceof Expression.Select select && !Trees.isThis(select.target())) {
            return of(select.target()) + "." + select.name();
        } else if (value instanceof Expression.Element element) {
            return of(element.array()) + ".get(" + of(element.index()) + ")";
        } else if (value instanceof Expression.Array array && !array.elements().isEmpty()) {
            return ofAll(array.elements());
        } else if (value instanceof Expression.Concatenation sum) {
            return ofAll(sum.parts());
        }
        return Trees.nameOf(value).isEmpty() ? unique(value.span()) : Trees.nameOf(value);
    }

    /** Translates the names in a callee to those of its arguments. */
    RowKeys at(Expression.Call call, RowKeys inCallee) {
        return withList(
                call,
                inCallee.renamed(name -> PARAMETER.matcher(name).replaceAll(parameter -> {
                    int position = Integer.parseInt(parameter.group(1));
                    return Matcher.quoteReplacement(
                            body.types().syntax().isReference(call)
                                    ? referenceInput(call)
                                    : position < call.arguments().size()
                                            ? of(call.arguments().get(position))
                                            : RowKeys.UNKNOWN);
                })));
    }

    /**
     * The placeholders of a list are often generated. Their values are then the only collection that the call has, or
     * the one from which its batch is filled.
     */
    RowKeys withList(Expression.Call call, RowKeys keys) {
        List<Statement.Loop> filling = body.types()
                .syntax()
                .nodes(Statement.Loop.class)
                .filter(loop -> call.name().matches("execute.*Batch")
                        && Trees.find(loop, Expression.Call.class).anyMatch(each -> addsTo(call, each)))
                .toList();
        if (!filling.stream().allMatch(loop -> addsEach(loop, call))) {
            return keys.renamed(any -> RowKeys.UNKNOWN);
        }
        List<String> lists = keys.isList()
                ? collectionsIn(call).toList()
                : filling.stream()
                        .flatMap(loop -> loop.over().stream())
                        .map(this::of)
                        .toList();
        return lists.size() == 1 ? keys.renamed(name -> name.equals(RowKeys.UNKNOWN) ? lists.get(0) : name) : keys;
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

    Stream<String> collectionsIn(Expression.Call call) {
        return call.arguments().stream()
                .filter(each -> isCollection(body.types().type(each).name())
                        || Trees.methodOf(each).equals("toArray"))
                .map(this::of)
                .distinct();
    }

    static boolean isCollection(String type) {
        return Containers.isContainer(type) && !type.endsWith("Optional") && !Callbacks.isAsynchronous(type);
    }

    /** Returns the variables that have no element besides those from which the named keys were taken. */
    Stream<String> variablesBehind(String keys) {
        BodySyntax syntax = body.types().syntax();
        return syntax.variables().stream()
                .flatMap(each -> syntax.uses(each.declaration()).stream())
                .filter(use -> covers(keys, of(use)))
                .map(Trees::nameOf)
                .distinct();
    }

    /** Whether the named keys are taken from every element of a collection. */
    static boolean covers(String keys, String collection) {
        return keys.contains(collection) && !keys.contains(collection + "[") && !keys.contains(collection + ".get(");
    }

    /** Whether a key and a value come from different positions in one list. */
    static boolean areOtherElements(String key, String value) {
        return value.endsWith("]")
                && key.startsWith(value.substring(0, value.indexOf('[') + 1))
                && value.contains("[")
                && !key.startsWith(value);
    }

    /** Returns the collection of which a loop visits every element, itself or by its index. */
    static Optional<Expression> visitedBy(Statement.Loop loop) {
        if (loop.before().size() == 1
                && loop.before().get(0) instanceof Statement.Local index
                && index.initializer()
                        .filter(first -> Trees.isLiteral(first, "0"))
                        .isPresent()
                && loop.after().size() == 1
                && loop.after().get(0) instanceof Expression.Operation step
                && step.operator().contains("++")
                && loop.condition().orElse(null) instanceof Expression.Operation test
                && test.operator().equals("<")
                && Trees.nameOf(test.operands().get(0)).equals(index.name())) {
            Expression bound = test.operands().get(1);
            if (bound instanceof Expression.Call size && size.name().equals("size")) {
                return size.receiver();
            } else if (bound instanceof Expression.Select length
                    && length.name().equals("length")) {
                return Optional.of(length.target());
            }
        }
        return loop.over();
    }

    private String ofVariable(Expression use, LocalVariable variable) {
        BodySyntax syntax = body.types().syntax();
        long changes = syntax.uses(variable.declaration()).stream()
                .filter(each -> each.span().end() <= use.span().start()
                        && syntax.change(each).isPresent())
                .count();
        String own = "<" + Trees.nameOf(use) + changes + unique(variable.span());
        int position = body.types().member().positionOf(variable);
        if (syntax.isReassigned(use)) {
            return own;
        } else if (position >= 0) {
            return "{" + position + "}";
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

    private String referenceInput(Expression.Call call) {
        return body.types()
                .syntax()
                .nodes(Expression.Reference.class)
                .filter(each -> each.span().equals(call.span()))
                .findFirst()
                .flatMap(this::input)
                .map(this::of)
                .orElse(RowKeys.UNKNOWN);
    }

    /** Returns the collection whose elements a callback receives. */
    private Optional<Expression> input(Expression callback) {
        return body.types().syntax().consumer(callback).flatMap(call -> {
            if (QueryResults.bindsEach(call.name()) && call.arguments().size() == 4) {
                return Optional.of(call.arguments().get(1));
            }
            return call.receiver().filter(any -> Callbacks.flow(call.name()) != Callbacks.Flow.UNKNOWN);
        });
    }

    private String ofCall(Expression.Call call) {
        BodySyntax syntax = body.types().syntax();
        String method = call.name();
        List<Expression> arguments = call.arguments();
        Expression receiver = call.receiver().orElse(null);
        if (!body.executedBy(call).isEmpty() || Callbacks.advancesCursor(method) || Containers.mutates(method)) {
            return unique(call.span());
        } else if (body.types().isStatic(call) || receiver == null) {
            // A conversion of a key gives the same value each time, but a generator does not.
            return arguments.isEmpty() ? unique(call.span()) : method + ofAll(arguments);
        } else if (Containers.collects(method)
                || (method.equals("get") && arguments.isEmpty())
                || method.matches("stream|list|toArray|toString|orElseThrow")) {
            return of(receiver);
        } else if (method.equals("map") && arguments.size() == 1) {
            if (arguments.get(0) instanceof Expression.Reference getter) {
                return of(receiver) + "." + Names.property(getter.name());
            }
            List<Expression> results = syntax.results(arguments.get(0));
            return results.size() == 1 ? of(results.get(0)) : unique(call.span());
        } else if (syntax.variable(Trees.root(call)).isEmpty()) {
            return arguments.isEmpty() && !Names.property(method).equals(method)
                    ? of(receiver) + "." + Names.property(method)
                    : unique(call.span());
        } else if (Containers.returnsElement(method, arguments.size()) || QueryResults.readsColumn(method)) {
            return of(receiver)
                    + (body.types().type(receiver).name().endsWith("List")
                            ? "[" + method + ofAll(arguments) + "]"
                            : "." + method + ofAll(arguments));
        }
        return arguments.isEmpty() && !Containers.isTerminal(method)
                ? of(receiver) + "." + Names.property(method)
                : unique(call.span());
    }

    private String ofAll(List<Expression> values) {
        return values.stream().map(this::of).collect(Collectors.joining(",", "(", ")"));
    }

    private String unique(Span at) {
        return "<" + body.place().in().type().name() + ":" + at.start() + "-" + at.end() + ">";
    }
}
