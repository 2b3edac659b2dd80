package dev.fencing.rule.context;

import dev.fencing.rule.Bindings.Source;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Two kinds of {@link Source.Other} that the checks must recognise again. {@link Source} is a released, sealed type, so
 * each is told by its description, which no Java expression can equal.
 */
public final class Origins {

    /** The claim's ticket. It is accepted where a claim table compares its ticket, and nowhere else. */
    public static final Source TICKET = new Source.Other("a ticket, without an order");

    private static final Pattern FOREIGN = Pattern.compile("the (\\S+) from ");

    private Origins() {}

    /**
     * Returns the origin of a <em>foreign</em> object, and of its epoch. That is an object whose epoch is known not to
     * come from a claim, such as a row that a finder has read.
     *
     * @param type the simple name of its class
     * @param written the expression that gave it
     */
    public static Source foreign(String type, String written) {
        return new Source.Other("the " + type + " from " + written);
    }

    public static boolean isForeign(Source source) {
        return foreignType(source).isPresent();
    }

    /** Returns the simple name of the class of a foreign object. */
    public static Optional<String> foreignType(Source source) {
        return source instanceof Source.Other other && other.what().startsWith("the ")
                ? Optional.of(FOREIGN.matcher(other.what()))
                        .filter(Matcher::lookingAt)
                        .map(found -> found.group(1))
                : Optional.empty();
    }
}
