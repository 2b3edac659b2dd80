package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.execution.BatchParts;
import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.libraries.BatchSteps;
import dev.fencing.java.libraries.Conventions;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.DatabaseTypes;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.List;

/** Tells what one call does with a statement that it gets as an argument or, at position -1, as its receiver. */
record StatementCalls(CallGraph graph) {

    /** Whether a library only logs or binds the statement, or looks up another key of its map than {@code part}. */
    boolean ignores(TypedBody body, Expression.Call call, int position, String part) {
        List<Operation> operations = body.operations(call);
        return operations.contains(new Operation.Logs())
                || graph.module().isThrown(body.owner(call))
                || isOtherKey(part, call, position)
                || operations.stream()
                        .anyMatch(each -> each instanceof Operation.Binds
                                ? position >= 0
                                : each instanceof Operation.Runs runs
                                        && position > runs.text()
                                        && !operations.contains(new Operation.RunsEach()));
    }

    boolean executes(TypedBody body, Expression.Call call) {
        String owner = body.owner(call);
        String name = call.name();
        if (name.equals(BodySyntax.CONSTRUCTOR) || name.equals("super")) {
            return false;
        } else if (BatchSteps.takesCallback(name)) {
            return new BatchParts(graph).isBean(body.member());
        } else if (LibraryTypes.runsMappedQuery(owner, name)
                || (!BatchSteps.isWriter(owner)
                        && body.operations(call).stream().anyMatch(Operation::executes))) {
            return true;
        }
        StaticType result = body.type(call);
        boolean ends =
                !body.syntax().isUsed(call) || result.name().equals("void") || Callee.COUNTS.contains(result.name());
        return (!owner.startsWith("java.") || (hasUnknownReceiver(body, call) && Conventions.executes(name)))
                && body.operations(call).stream().noneMatch(Operation.Builds.class::isInstance)
                && (Conventions.executes(name)
                        || Conventions.namesWrite(name)
                        || (ends
                                && !Conventions.isPassive(name)
                                && !Conventions.keepsArgument(name)
                                && DatabaseTypes.of(graph.module()).contains(owner)));
    }

    /** Whether a call may run its receiver although it is not known to, as a query for a procedure's result does. */
    boolean mayExecute(TypedBody body, Expression.Call call) {
        return (hasUnknownReceiver(body, call) || Conventions.isJpa(body.owner(call)))
                && !Conventions.keepsArgument(call.name());
    }

    /** Without a class path, the result of a library's method is unknown, or is guessed to be a list of rows. */
    private static boolean hasUnknownReceiver(TypedBody body, Expression.Call call) {
        StaticType receiver = body.type(body.receiver(call));
        return call.facts().owner().isEmpty() && (receiver.guessed() || !receiver.isKnown());
    }

    /**
     * Whether a statement object is passed to application code that the search does not read: a generated method or
     * constructor, or a constructor that does more with it than assign it to a field. Text is found again by its type.
     */
    boolean escapes(Mention value, Expression.Call call, int position, List<Member> callees) {
        TypedBody body = graph.body(value.member());
        if (Names.isTextType(body.type(value.at()).name())) {
            return false;
        }
        return callees.isEmpty()
                ? graph.isApplication(body.owner(call))
                : call.name().equals(BodySyntax.CONSTRUCTOR)
                        && callees.stream()
                                .anyMatch(each -> !Components.of(graph).contains(each.className())
                                        && !onlyStores(each, position));
    }

    private boolean onlyStores(Member constructor, int position) {
        BodySyntax syntax = graph.body(constructor).syntax();
        var uses = constructor.method().parameters().stream()
                .skip(position)
                .limit(1)
                .flatMap(each -> syntax.uses(each).stream())
                .toList();
        return uses.size() == 1 && syntax.store(uses.get(0)).isPresent();
    }

    private static boolean isOtherKey(String part, Expression.Call call, int position) {
        String key =
                position < 0 && call.name().equals("get") && call.arguments().size() == 1
                        ? mapKey(call.arguments().get(0))
                        : "";
        return !key.isEmpty() && part.startsWith(key.substring(0, 1)) && !key.equals(part);
    }

    /**
     * Returns a map's key in a form that only an equal key has, with a first character for its kind; empty if it
     * varies.
     */
    static String mapKey(Expression key) {
        return key instanceof Expression.Text text
                ? '"' + text.text().text()
                : Trees.nameOf(key).matches("[\\p{Lu}\\d_]+") ? '.' + Trees.nameOf(key) : "";
    }
}
