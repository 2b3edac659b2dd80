package dev.fencing.java.syntax.tree;

import java.util.List;

/** A type as it is written: {@code JpaRepository<InventoryItem, String>}. */
public record WrittenType(String name, List<String> arguments) {

    /** An unknown type argument. */
    public static final String ANY = "?";

    public WrittenType {
        arguments = List.copyOf(arguments);
    }
}
