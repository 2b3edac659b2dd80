package dev.fencing.sql.schema;

import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Optional;

/**
 * A stored routine, trigger or rule.
 *
 * @param parameters a routine's parameters in lower case, such as {@code sku text}, if the database allows several
 *     routines with the same name; otherwise empty
 * @param on the table of a trigger or rule
 * @param calls the function that a trigger calls
 */
public record StoredDefinition(
        Kind kind, TableName name, List<String> parameters, Optional<TableName> on, Optional<TableName> calls) {

    /** The kind of schema object. */
    public enum Kind {
        /** A function or procedure. */
        ROUTINE,
        PACKAGE,
        PACKAGE_BODY,
        TRIGGER,
        RULE
    }

    public StoredDefinition {
        parameters = List.copyOf(parameters);
    }

    /**
     * Returns a key that distinguishes definitions with the same name. It consists of the kind, the parameters, and the
     * unqualified table name of a trigger or rule.
     */
    String key() {
        return kind + " " + parameters + " " + on.map(TableName::name).orElse("");
    }

    /** Returns whether defining {@code newer} replaces this definition. */
    boolean isReplacedBy(StoredDefinition newer) {
        return key().equals(newer.key()) && name.matches(newer.name);
    }

    /** Returns whether a DROP statement removes this definition. */
    boolean isDroppedBy(SchemaChange.Undefine drop) {
        boolean sameKind = kind == drop.kind() || (kind == Kind.PACKAGE_BODY && drop.kind() == Kind.PACKAGE);
        return sameKind
                && name.matches(drop.name())
                && (drop.on().isEmpty()
                        || on.isEmpty()
                        || on.get().name().equals(drop.on().get().name()))
                && (drop.parameters().isEmpty()
                        || parameters.isEmpty()
                        || sameTypes(drop.parameters().get()));
    }

    /**
     * Whether the parameters in a DROP statement match this routine's. The DROP may omit their names: {@code DROP
     * FUNCTION f (text)} matches {@code CREATE FUNCTION f (sku text)}.
     */
    private boolean sameTypes(List<String> types) {
        if (types.size() != parameters.size()) {
            return false;
        }
        for (int i = 0; i < types.size(); i++) {
            String mine = parameters.get(i);
            if (!mine.equals(types.get(i)) && !mine.endsWith(" " + types.get(i))) {
                return false;
            }
        }
        return true;
    }
}
