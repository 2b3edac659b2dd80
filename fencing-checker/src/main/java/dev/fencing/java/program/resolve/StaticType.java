package dev.fencing.java.program.resolve;

import dev.fencing.java.libraries.Containers;
import dev.fencing.java.syntax.tree.WrittenType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A qualified type with nested type arguments. An array has its component as its argument.
 *
 * @param variable {@code Owner#T} if this is the bound of a type variable, and otherwise empty
 * @param guessed whether it follows from a naming convention rather than from a declaration
 */
public record StaticType(String name, List<StaticType> arguments, String variable, boolean guessed) {
    /** A type that only a library knows. */
    public static final StaticType FOREIGN = of("");

    /** A type argument that could not be inferred, and so may be any class of the application. */
    public static final StaticType ANY = of(WrittenType.ANY);

    public static StaticType of(String name, StaticType... arguments) {
        return name.endsWith("[]")
                ? of(name.substring(0, name.length() - 2), arguments).array()
                : new StaticType(name, List.of(arguments), "", false);
    }

    /** Returns a container of an unknown kind. */
    public static StaticType listOf(StaticType element) {
        return of("java.util.List", element).guess();
    }

    public StaticType with(List<StaticType> others) {
        return new StaticType(name, others, variable, guessed);
    }

    public StaticType guess() {
        return new StaticType(name, arguments, variable, isKnown());
    }

    StaticType array() {
        return new StaticType(name + "[]", List.of(this), "", false);
    }

    public boolean isKnown() {
        return !name.isEmpty() && !name.equals(WrittenType.ANY);
    }

    public boolean isAny() {
        return name.equals(WrittenType.ANY) || name.equals(Names.OBJECT);
    }

    /** Whether it is a type variable or a wildcard. */
    public boolean isVariable() {
        return !variable.isEmpty() || name.equals(WrittenType.ANY);
    }

    public boolean isContainer() {
        return Containers.isContainer(name);
    }

    /** Returns the type of the elements, or of the values of a map. */
    public StaticType element() {
        return argument(arguments.size() - 1);
    }

    public StaticType argument(int index) {
        return index >= 0 && index < arguments.size() ? arguments.get(index) : ANY;
    }

    /** Returns the type inside any containers. */
    public StaticType content() {
        return isContainer() ? element().content() : this;
    }

    /** Types are compared very often, and the generated methods are slow without the optimising compiler. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StaticType that
                && guessed == that.guessed
                && name.equals(that.name)
                && variable.equals(that.variable)
                && arguments.equals(that.arguments);
    }

    @Override
    public int hashCode() {
        return ((name.hashCode() * 31 + arguments.hashCode()) * 31 + variable.hashCode()) * 31
                + Boolean.hashCode(guessed);
    }
}
