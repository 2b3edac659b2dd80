package dev.fencing.sql.schema;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.tables.TableName;
import java.util.List;

/**
 * A foreign key and its referential actions.
 *
 * @param at the statement or clause that defines it
 * @param name the constraint's name in lower case, or PostgreSQL's default name if it has none
 * @param child the referencing table, whose rows an action such as {@code ON DELETE CASCADE} changes
 * @param columns the referencing columns, in lower case
 * @param parent the referenced table
 * @param referenced the referenced columns, in lower case; empty for the primary key
 */
public record ForeignKey(
        Tokens at,
        String name,
        TableName child,
        List<String> columns,
        TableName parent,
        List<String> referenced,
        Action onDelete,
        Action onUpdate) {

    /** What happens to the referencing rows {@code ON DELETE} or {@code ON UPDATE} of the referenced row. */
    public enum Action {
        /** {@code RESTRICT} or {@code NO ACTION}: the database rejects the change, and writes no referencing row. */
        REFUSE(""),
        CASCADE("CASCADE"),
        SET_NULL("SET NULL"),
        SET_DEFAULT("SET DEFAULT");

        private final String sql;

        Action(String sql) {
            this.sql = sql;
        }

        /** Returns the action's SQL keywords. */
        public String sql() {
            return sql;
        }
    }

    public ForeignKey {
        columns = List.copyOf(columns);
        referenced = List.copyOf(referenced);
    }

    /** Returns whether deleting or updating a parent row writes child rows. */
    public boolean writesChildren() {
        return onDelete != Action.REFUSE || onUpdate != Action.REFUSE;
    }

    ForeignKey named(String other) {
        return new ForeignKey(at, other, child, columns, parent, referenced, onDelete, onUpdate);
    }
}
