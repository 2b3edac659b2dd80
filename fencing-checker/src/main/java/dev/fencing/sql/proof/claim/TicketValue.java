package dev.fencing.sql.proof.claim;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.Reason;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.TermParser;
import java.util.Set;

/** What a write stores in the ticket column of a claim table. */
enum TicketValue {
    /** No ticket, so that no holder's comparison matches. */
    CLEARED,
    /** A value that the database makes anew for each row. */
    GENERATED,
    /** A parameter. The check of the Java code proves that its value is new. */
    BOUND,
    /** A value that a later claim may store again. */
    REPEATABLE;

    private static final Set<String> GENERATORS = Set.of(
            "gen_random_uuid", "uuid_generate_v4", "uuidv4", "uuidv7", "uuid", "random_uuid", "newid", "sys_guid");

    private static final Set<String> CONVERSIONS = Set.of("uuid_to_bin", "hextoraw", "rawtohex");

    static TicketValue of(Tokens value) {
        if (value.isEmpty()) {
            return REPEATABLE;
        }
        return RowChange.isCleared(value) ? CLEARED : of(TermParser.parse(StatusValue.withoutCast(value)));
    }

    /** Returns why a repeatable value is no ticket, worded to follow "because". */
    static Reason whyNot(String column, String value) {
        return Reason.Kind.REPEATABLE_TICKET.saying(
                "it sets the ticket " + column + " to " + value + ", which a later claim may store again", value);
    }

    private static TicketValue of(Term term) {
        if (term instanceof Term.Cast cast) {
            return of(cast.value());
        } else if (term instanceof Term.Call call && CONVERSIONS.contains(call.name())) {
            return call.argument(0).map(TicketValue::of).orElse(REPEATABLE);
        } else if (term instanceof Term.Call call && GENERATORS.contains(call.name())) {
            return GENERATED;
        }
        return term instanceof Term.Parameter ? BOUND : REPEATABLE;
    }
}
