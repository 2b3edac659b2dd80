package dev.fencing.code.transaction;

import dev.fencing.code.library.Transactions;
import dev.fencing.code.scope.LocalVariable;
import dev.fencing.code.scope.SourceText;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides whether two calls of one method share a transaction or a database session. */
public final class MethodTransactions {

    private final TypeDeclaration type;
    private final Method method;
    private final MethodVariables variables;
    private final SourceFile file;

    MethodTransactions(SourceFile file, TypeDeclaration type, Method method, MethodVariables variables) {
        this.file = file;
        this.type = type;
        this.method = method;
        this.variables = variables;
    }

    /** Whether the locks of the first call are still held when the second is executed. */
    public boolean holdsLocks(Expression.Call first, Expression.Call second) {
        return new HeldLocks(variables, first, second).holds(method, isTransactional(method, new HashSet<>()));
    }

    /**
     * Whether the second call is executed in the session of the first. A pool may hand out another one after a commit.
     */
    public boolean sharesSession(Expression.Call first, Expression.Call second) {
        Optional<LocalVariable> connection = variables.connection(first);
        return holdsLocks(first, second)
                || (connection
                                .filter(each ->
                                        Transactions.isSession(each.type().name()))
                                .isPresent()
                        && connection.equals(variables.connection(second)));
    }

    /** A proxy starts the transaction, so a private method, or a call from the same class, has that of its caller. */
    private boolean isTransactional(Method called, Set<Span> visited) {
        if (!visited.add(called.span())) {
            return true;
        }
        List<Method> callers =
                type.methods().stream().filter(other -> calls(other, called)).toList();
        return (called.isPrivate() ? !callers.isEmpty() : isAnnotated(called))
                && callers.stream().allMatch(caller -> isTransactional(caller, visited));
    }

    private static boolean calls(Method caller, Method called) {
        return Trees.find(caller, Expression.class)
                .filter(each -> Trees.methodOf(each).equals(called.name()))
                .anyMatch(each -> each instanceof Expression.Call call
                        ? call.receiver().map(Trees::isThis).orElse(true)
                        : each instanceof Expression.Reference reference && Trees.isThis(reference.target()));
    }

    private boolean isAnnotated(Method called) {
        return Stream.concat(called.annotations().stream(), type.annotations().stream())
                .filter(annotation -> annotation.is(Transactions.ANNOTATION))
                .findFirst()
                .filter(annotation -> Transactions.isRequiredBy(SourceText.code(file, annotation.span())))
                .isPresent();
    }
}
