package dev.fencing.java.program.types;

import dev.fencing.java.libraries.PlainCalls;
import dev.fencing.java.program.resolve.ProgramIndex;
import java.util.ArrayList;
import java.util.List;

/**
 * The class of an exception.
 *
 * @param exact whether it cannot be a subclass
 * @param unchecked whether it is known to be unchecked even if its superclasses are unknown
 */
public record ThrownType(String type, boolean exact, Source source, boolean unchecked) {

    /** Who has created an exception, which limits its classes. */
    public enum Source {
        ANY,
        /** It is of no class of the application. */
        LIBRARY,
        /** It reports a failed statement, for which no library uses a class such as {@code NumberFormatException}. */
        DATABASE
    }

    public static final ThrownType OF_LIBRARY = new ThrownType(Exceptions.RUNTIME, false, Source.LIBRARY, true);
    public static final ThrownType OF_DATABASE = new ThrownType(Exceptions.RUNTIME, false, Source.DATABASE, true);
    public static final ThrownType ANY_UNCHECKED = new ThrownType(Exceptions.RUNTIME, false, Source.ANY, true);

    public static ThrownType anyOf(String type) {
        return new ThrownType(type, false, Source.ANY, false);
    }

    public List<String> supertypes(ProgramIndex module) {
        List<String> all = new ArrayList<>(Exceptions.hierarchy(module, type));
        all.addAll(
                unchecked && !all.contains(Exceptions.THROWABLE) ? Exceptions.GENERAL : List.of(Exceptions.THROWABLE));
        return all;
    }

    public boolean is(ProgramIndex module, String other) {
        return supertypes(module).contains(Exceptions.qualified(module, other));
    }

    public boolean isUnchecked(ProgramIndex module) {
        return is(module, Exceptions.RUNTIME) || is(module, "java.lang.Error");
    }

    public boolean mayBe(ProgramIndex module, String other) {
        if (is(module, other)) {
            return true;
        }
        boolean isOwn = module.type(other).isPresent();
        List<String> above = Exceptions.hierarchy(module, other);
        boolean mayBeAbove = !isOwn && !Exceptions.hierarchy(module, type).contains(Exceptions.THROWABLE);
        boolean isRuledOutBySource = (source != Source.ANY && isOwn)
                || (source == Source.DATABASE && PlainCalls.isNotOfDatabase(Exceptions.qualified(module, other)));
        // A hierarchy that does not reach Throwable has an unknown part.
        boolean mayBeBelow = !exact
                && !isRuledOutBySource
                && (above.contains(Exceptions.qualified(module, type)) || !above.contains(Exceptions.THROWABLE));
        return mayBeAbove || mayBeBelow;
    }
}
