package dev.fencing.java.flow.models.spi;

import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.values.Value;
import java.util.List;
import java.util.Optional;

/** Evaluates lambdas and local classes. {@code first} is the first argument, if it is known. */
public interface Closures {

    /** Evaluates a lambda that runs any number of times. */
    Value lambda(Expression.Lambda lambda, Optional<Value> first);

    Value reference(Expression.Reference reference, Optional<Value> first);

    /** Evaluates a lambda that runs exactly once. */
    Value once(Expression.Lambda lambda, List<Value> arguments);

    /** Evaluates a lambda that binds the parameters of a statement. */
    Value bind(Expression.Lambda lambda, Value.Prepared statement);

    /** Evaluates the members of a local or anonymous class. */
    void inner(TypeDeclaration type, Optional<Value> first);

    /** Returns the closure that a variable holds, or else the expression itself. */
    Expression resolve(Expression expression);
}
