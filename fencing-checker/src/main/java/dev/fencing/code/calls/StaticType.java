package dev.fencing.code.calls;

import dev.fencing.code.library.Containers;
import dev.fencing.code.tree.WrittenType;
import java.util.List;

/** A qualified type with nested type arguments. An array has its component as its argument. */
public record StaticType(String name, List<StaticType> arguments) {

    /** A type that only a library knows. */
    public static final StaticType FOREIGN = of("");

    /** A type argument that could not be inferred, and so may be any class of the application. */
    public static final StaticType ANY = of(WrittenType.ANY);

    public static StaticType of(String name, StaticType... arguments) {
        return new StaticType(
                name, name.endsWith("[]") ? List.of(of(name.substring(0, name.length() - 2))) : List.of(arguments));
    }

    static StaticType listOf(StaticType element) {
        return of("java.util.List", element);
    }

    public boolean isContainer() {
        return Containers.isContainer(name);
    }

    /** Returns the type of the elements, or of the values of a map. */
    public StaticType element() {
        return arguments.isEmpty() ? ANY : arguments.get(arguments.size() - 1);
    }

    /** Returns the type inside any containers. */
    public StaticType content() {
        return isContainer() ? element().content() : this;
    }

    StaticType key() {
        return arguments.isEmpty() ? ANY : arguments.get(0);
    }
}
