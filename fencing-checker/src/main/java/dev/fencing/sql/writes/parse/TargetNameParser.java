package dev.fencing.sql.writes.parse;

import dev.fencing.sql.syntax.clauses.ObjectName;
import dev.fencing.sql.syntax.clauses.Range;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Target;
import java.util.Optional;

/**
 * Parses the name of the table that a statement writes. The table may be on another server, and the name may contain
 * placeholders.
 */
final class TargetNameParser {

    private TargetNameParser() {}

    /**
     * A table name and its range of tokens.
     *
     * @param simple the name in lower case if it is a single identifier, because it may then refer to an alias or a
     *     common table expression instead of a table
     */
    record Found(Target.Name name, Optional<String> simple, int start, int end) {

        /** Returns the table if its name is fully known before run time. */
        Optional<TableName> known() {
            return name instanceof Target.Name.Known known ? Optional.of(known.table()) : Optional.empty();
        }
    }

    /** Parses the local or remote table that begins at {@code at}. */
    static Optional<Found> at(TokenCursor code, int at) {
        return RemoteTables.isAt(code, at) ? RemoteTables.at(code, at) : named(code, at);
    }

    /** Parses the dotted name that begins at {@code at}. */
    static Optional<Found> named(TokenCursor code, int at) {
        return ObjectName.at(code, at).map(name -> of(code, name));
    }

    static Found of(TokenCursor code, ObjectName parsed) {
        Target.Name name = parsed.pattern()
                .<Target.Name>map(known -> new Target.Name.Partial(known.prefix(), known.middle(), known.suffix()))
                .orElseGet(() -> new Target.Name.Known(new TableName(parsed.schema(), parsed.name())));
        Range range = code.rangeOf(parsed.tokens());
        return new Found(name, parsed.simple(), range.from(), range.to());
    }
}
