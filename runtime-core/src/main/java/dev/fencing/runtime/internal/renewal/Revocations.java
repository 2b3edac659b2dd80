package dev.fencing.runtime.internal.renewal;

import dev.fencing.runtime.internal.claim.Tickets;
import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.store.ClaimMark;
import dev.fencing.runtime.internal.store.ExpiredClaims;
import dev.fencing.runtime.internal.store.ExpiredClaims.Held;
import dev.fencing.runtime.internal.store.Ticket;
import dev.fencing.runtime.internal.takeover.Takeover;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Revokes the expired claims of other instances, so that a paused worker cannot overwrite what has been stored under
 * another name or by a request. It belongs to the thread of an {@link ExpiryWatch}.
 *
 * <p>A healthy worker's lease also expires while the database stalls or restarts. {@link LeaseWatch} then goes on
 * renewing for a third of the lease, and cancels the run itself if that fails. No rule takes that last chance away:
 *
 * <ol>
 *   <li>If the database has answered this watch throughout the lease, there was no outage. The next search revokes.
 *   <li>Otherwise the claim must stay expired until the last chance is over, by this process's clock.
 *   <li>The first search judges that by the database's clock, because a short-lived process may make no other.
 * </ol>
 */
final class Revocations {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.LeaseKeeper");

    /** A lease as it is stored. Each renewal makes it another one. */
    private record Term(ClaimMark claim, Ticket ticket, String expiry) {}

    /**
     * What this watch knows of a term.
     *
     * @param watchedToEnd when the database will have answered for a whole lease without a gap
     * @param due when to revoke the claim; empty until it has been seen expired
     */
    private record Sighting(Deadline watchedToEnd, Optional<Deadline> due) {

        static Sighting first(Ticket ticket) {
            return new Sighting(Deadline.after(ticket.lease()), Optional.empty());
        }
    }

    private final ExpiredClaims claims;
    private final Tickets own;
    private Map<Term, Sighting> sightings = Map.of();

    /** When the last search ended, or null before the first. A search that fails does not count. */
    private @Nullable Deadline lastSearch;

    Revocations(ExpiredClaims claims, Tickets own) {
        this.claims = claims;
        this.own = own;
    }

    /** Takes all claims that a search has found, and revokes those that are due. */
    void examine(Takeover.Connections connections, List<Held> held) throws SQLException {
        Map<Term, Sighting> current = new HashMap<>();
        int expired = 0;
        for (Held row : held) {
            Optional<Ticket> foreign =
                    row.ticket().filter(ticket -> !ticket.instance().equals(own.instance()));
            if (foreign.isEmpty()) {
                continue;
            }
            Term term = new Term(row.claim(), foreign.get(), row.expiry());
            boolean isExamined = row.isExpired() && ++expired <= ExpiryWatch.BATCH;
            current.put(term, isExamined ? connections.use(connection -> examine(connection, term)) : sighting(term));
        }
        sightings = current;
        lastSearch = Deadline.after(Duration.ZERO);
    }

    private Sighting examine(Connection connection, Term term) throws SQLException {
        Duration lastChance = renewalInterval(term).plus(ExpiryWatch.INTERVAL);
        // A job's own transaction may lock its row. If that worker is paused, the watch ends its session first.
        if (claims.isRenewedAside(connection, term.claim()) || claims.isBlocked(connection, term.claim())) {
            return Sighting.first(term.ticket());
        }
        Sighting seen = sighting(term);
        if (seen.due().filter(Deadline::hasPassed).isPresent()) {
            revoke(connection, term, Duration.ZERO);
        } else if (lastSearch == null) {
            revoke(connection, term, lastChance);
        }
        // A stall of writes shows only in the probe above. The renewals that it has held up get until the next search.
        Deadline due = Deadline.after(seen.watchedToEnd().hasPassed() ? ExpiryWatch.INTERVAL.dividedBy(2) : lastChance);
        return new Sighting(
                seen.watchedToEnd(), Optional.of(seen.due().map(due::orEarlier).orElse(due)));
    }

    /** A gap that is shorter than the time between two renewals lets no healthy lease expire. */
    private Sighting sighting(Term term) {
        Sighting seen = sightings.get(term);
        if (seen == null || lastSearch == null) {
            return Sighting.first(term.ticket());
        }
        boolean hasGap = lastSearch.remaining().negated().compareTo(renewalInterval(term)) > 0;
        return hasGap ? new Sighting(Deadline.after(term.ticket().lease()), seen.due()) : seen;
    }

    private void revoke(Connection connection, Term term, Duration expiredFor) throws SQLException {
        if (claims.revoke(connection, term.claim(), term.ticket(), expiredFor)) {
            LOGGER.log(
                    Level.INFO,
                    "Revoked the expired lease of the job " + term.claim().job().printable()
                            + ". Its worker has died or is paused, and that run can commit nothing more.");
        }
    }

    private static Duration renewalInterval(Term term) {
        return Renewal.interval(term.ticket().lease());
    }
}
