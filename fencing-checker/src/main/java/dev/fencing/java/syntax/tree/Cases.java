package dev.fencing.java.syntax.tree;

import java.util.List;
import java.util.Optional;

/** Divides the labels of a case. The tree lists the guard of {@code case Status now when …} as the last of them. */
public final class Cases {

    private Cases() {}

    public static Optional<Expression> guard(Statement.Case clause) {
        List<Expression> labels = clause.labels();
        return labels.size() > 1 && labels.get(0) instanceof Expression.TypePattern
                ? Optional.of(labels.get(labels.size() - 1)).filter(last -> !(last instanceof Expression.TypePattern))
                : Optional.empty();
    }

    /** Returns the constants or patterns, without the guard. */
    public static List<Expression> labels(Statement.Case clause) {
        return clause.labels()
                .subList(0, clause.labels().size() - (guard(clause).isPresent() ? 1 : 0));
    }
}
