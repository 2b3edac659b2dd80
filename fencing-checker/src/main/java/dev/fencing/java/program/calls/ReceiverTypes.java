package dev.fencing.java.program.calls;

import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.resolve.Generics;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.StaticType;
import java.util.List;
import java.util.stream.IntStream;

/** Decides whether the type of a receiver rules out a class. A type that is unknown or guessed rules out none. */
public record ReceiverTypes(CallGraph graph) {

    /** Whether an object of a type may have the methods of a class. */
    public boolean mayBe(StaticType receiver, String className) {
        // The subtypes of a library's type or a local class are not indexed.
        if (receiver.guessed()
                || !graph.isApplication(receiver.name())
                || graph.module().type(className).isEmpty()) {
            return true;
        }
        return haveCommonSubtype(receiver.name(), className) && !hasOtherArguments(receiver, className);
    }

    /** A {@code Handler<String>} is no object of a class that implements {@code Handler<Long>}. */
    public boolean hasOtherArguments(StaticType receiver, String className) {
        if (receiver.guessed() || receiver.arguments().isEmpty()) {
            return false;
        }
        List<StaticType> implemented = implemented(className, receiver.name());
        return IntStream.range(
                        0, Math.min(implemented.size(), receiver.arguments().size()))
                .anyMatch(i ->
                        areUnrelated(implemented.get(i), receiver.arguments().get(i)));
    }

    public boolean haveCommonSubtype(String one, String other) {
        return graph.module().areRelated(one, other)
                || graph.withSubtypes(other).anyMatch(each -> graph.module().isSubtype(each, one));
    }

    /** Returns the type arguments that a class gives to one of its supertypes; none if they are not known. */
    public List<StaticType> implemented(String className, String supertype) {
        return supertype.equals(className)
                ? List.of()
                : new Generics(graph.module()).arguments(StaticType.of(className), supertype);
    }

    /** Whether a type argument is known well enough to rule out another. */
    boolean isDefinite(StaticType argument) {
        return !argument.isVariable()
                && !argument.guessed()
                && (graph.isApplication(argument.name()) || Containers.isValue(argument.name()));
    }

    /** A wildcard is read as its bound, so a subtype or supertype may still fit. */
    private boolean areUnrelated(StaticType one, StaticType other) {
        return isDefinite(one)
                && isDefinite(other)
                && !Names.simple(one.name()).equals(Names.simple(other.name()))
                && !graph.module().areRelated(one.name(), other.name());
    }
}
