package dev.fencing.java.flow.models.effects;

import dev.fencing.java.libraries.Operation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Optional;

/** Requests that change something out of the database's reach. */
public final class SentRequests {

    private SentRequests() {}

    public static boolean isOne(Operation operation, List<Expression> arguments) {
        if (!(operation instanceof Operation.Sends sends)) {
            return false;
        }
        Optional<Expression> method =
                sends.method().filter(at -> at < arguments.size()).map(arguments::get);
        return method.filter(SentRequests::reads).isEmpty();
    }

    /** {@code "GET"}, {@code HttpMethod.HEAD} */
    private static boolean reads(Expression httpMethod) {
        String name = httpMethod instanceof Expression.Text text ? text.text().text() : Trees.nameOf(httpMethod);
        return name.equals("GET") || name.equals("HEAD");
    }
}
