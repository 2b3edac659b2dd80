package dev.fencing.sql.proof;

import dev.fencing.sql.Token;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A parsed SQL expression. Only the forms that matter for checking epochs are distinguished; the rest are
 * {@link Other}.
 */
public sealed interface Term {

    /** Removes the outer casts whose type passes a test. */
    default Term withoutCasts(Predicate<String> type) {
        Term term = this;
        while (term instanceof Cast cast && type.test(cast.type())) {
            term = cast.value();
        }
        return term;
    }

    /**
     * A possibly qualified name: a column, variable or routine parameter.
     *
     * @param qualifiers in lower case
     * @param name in lower case
     */
    record Column(List<String> qualifiers, String name) implements Term {
        public Column {
            qualifiers = List.copyOf(qualifiers);
        }
    }

    /** A bind parameter, placeholder or session variable, such as {@code ?}, {@code :epoch} or {@code @epoch}. */
    record Parameter(Token token) implements Term {}

    /**
     * A part of the SQL text that is known only at run time, such as a Java variable concatenated into the statement.
     */
    record Hole(Token token) implements Term {}

    /** MySQL's {@code VALUES(column)}: the value that the insert would have stored. */
    record Incoming(String column) implements Term {}

    /** A numeric literal. Its text includes the minus sign, if any. */
    record Numeral(String text) implements Term {}

    record Text(String value) implements Term {}

    record Null() implements Term {}

    record Default() implements Term {}

    /**
     * A function call.
     *
     * @param name in lower case, without its schema
     */
    record Call(String name, List<Term> arguments) implements Term {
        public Call {
            arguments = List.copyOf(arguments);
        }

        public Optional<Term> argument(int index) {
            return index < arguments.size() ? Optional.of(arguments.get(index)) : Optional.empty();
        }
    }

    /**
     * A value converted to another type.
     *
     * @param type in lower case, with single spaces
     */
    record Cast(Term value, String type) implements Term {}

    /**
     * An element of an array or a member of a JSON document.
     *
     * @param which its index or path, as written
     */
    record Part(Term whole, String which) implements Term {}

    record Sum(Term left, Term right) implements Term {}

    record Row(List<Term> terms) implements Term {
        public Row {
            terms = List.copyOf(terms);
        }
    }

    /** A subquery in parentheses, whose content is not parsed here. */
    record Query() implements Term {}

    /** The next value of a database sequence, such as {@code nextval('claims')}. */
    record NextValue() implements Term {}

    /** Any other SQL expression, including one that cannot be parsed. */
    record Other() implements Term {}
}
