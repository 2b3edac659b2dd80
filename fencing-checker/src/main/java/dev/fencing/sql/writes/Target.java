package dev.fencing.sql.writes;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.tables.TableName;
import java.util.Optional;

/**
 * The table that a statement writes.
 *
 * @param name its name, of which a part may be unknown until run time
 * @param alias its alias, without quotes and in lower case
 * @param written the name as it is written in the statement
 */
public record Target(Name name, Optional<String> alias, Tokens written) {

    /** A table name, which may be only partly known before run time. */
    public sealed interface Name {

        /**
         * A fully known table name. If only the schema is unknown, as in <code>${schema}.inventory</code>, the name
         * counts as known and has no schema.
         */
        record Known(TableName table) implements Name {}

        /**
         * A name that is completed at run time, such as {@code {0}TRIGGERS}. All fragments are in lower case and may be
         * empty.
         *
         * @param prefix the known start of the name, without its schema
         * @param middle the longest known fragment between two placeholders, such as {@code inventory} in <code>
         *     ${quote}inventory${quote}</code>
         * @param suffix the known end of the name
         */
        record Partial(String prefix, String middle, String suffix) implements Name {}
    }

    /** Returns the table of a write, if it has one whose name is fully known. */
    public static Optional<TableName> tableOf(Write write) {
        return write instanceof Write.ToTable toTable && toTable.target().name() instanceof Name.Known known
                ? Optional.of(known.table())
                : Optional.empty();
    }
}
