package dev.fencing.java.flow.models.spi;

import dev.fencing.java.libraries.Operation;
import dev.fencing.java.syntax.tree.CompilerFacts;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.Value;
import java.util.List;
import java.util.Optional;

/**
 * Gives meaning to the calls of a library. The first model that returns a value has handled the call and evaluated its
 * arguments.
 */
public interface LibraryModel {

    /** Evaluates a call on a tracked value, such as a prepared statement. */
    default Optional<Value> onValue(Expression.Call call, Value receiver, Optional<String> owner) {
        return Optional.empty();
    }

    /** Evaluates a call by its owner type and the operations that the library tables list for it. */
    default Optional<Value> onCall(Expression.Call call, Optional<String> owner, List<Operation> operations) {
        return Optional.empty();
    }

    /** Evaluates a constructor call. */
    default Optional<Value> onNew(Expression.New made, String type, List<Operation> operations) {
        return Optional.empty();
    }

    /** Returns a constructor call in the form of a method call. */
    static Expression.Call asCall(Expression.New made) {
        return new Expression.Call(made.span(), Optional.empty(), "<init>", made.arguments(), CompilerFacts.NONE);
    }
}
