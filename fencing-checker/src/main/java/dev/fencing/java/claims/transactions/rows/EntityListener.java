package dev.fencing.java.claims.transactions.rows;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.claimcheck.GapListener;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.LockedRow;
import dev.fencing.java.claims.transactions.state.Site;
import dev.fencing.java.syntax.tree.Expression;
import java.util.Set;

/** A question whose sites are the changes of a job's entity. Only its run has {@link EntityStores}. */
public interface EntityListener extends RowListener, GapListener {

    /** Returns the sites of a call or an assignment. */
    Set<Site> sitesOf(Frame frame, Expression change);

    /** Whether a site changes its entity only by assigning fields. */
    boolean onlyAssigns(Site site);

    /** Whether a site has a gap already. */
    boolean hasFailed(Site site);

    /** Notes that a site changes a locked row. */
    void met(Site site);

    /** Notes that some sites assign an attribute of a locked row. */
    void stored(Set<Site> sites, String attribute);

    /** Notes that the changes of a row may commit. */
    void written(RowSource source, LockedRow row);

    /** Notes what is wrong with the result of a claim method that has claimed a locked row. */
    void failClaim(Gap fault);
}
