package dev.fencing.sql.proof.claim;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.tables.ClaimTable;
import java.util.Optional;
import java.util.Set;

/**
 * A query of one claim table that requires its ticket to equal a parameter, so that each row has that ticket.
 *
 * @param ordinal the number of parameters before that one
 * @param labels the names and 1-based positions of the result columns that hold the ticket
 */
public record TicketQuery(String parameter, int ordinal, Set<String> labels) {

    public static Optional<TicketQuery> of(Tokens statement, ClaimTable table) {
        // A join or a subquery could return the ticket of another row.
        boolean readsOneTable = table.hasTicket()
                && !statement.has(TokenKind.HOLE)
                && statement.list().stream().filter(token -> token.is("SELECT")).count() == 1
                && Query.of(statement)
                        .plainSelect()
                        .map(Select::from)
                        .filter(from -> from.isComplete() && from.sources().size() == 1)
                        .isPresent();
        Optional<EpochQuery> query = readsOneTable ? EpochQuery.of(statement, table) : Optional.empty();
        return query.flatMap(found -> Optional.ofNullable(found.equalities().get(table.epochColumn()))
                .map(value -> new TicketQuery(value.value(), RowKeys.ordinal(statement, value), found.labels())));
    }
}
