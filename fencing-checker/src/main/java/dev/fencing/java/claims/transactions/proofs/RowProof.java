package dev.fencing.java.claims.transactions.proofs;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.GapKind;
import dev.fencing.java.claims.transactions.claimcheck.ClaimKeys;
import dev.fencing.java.claims.transactions.claimcheck.GapListener;
import dev.fencing.java.claims.transactions.claimcheck.PairingListener;
import dev.fencing.java.claims.transactions.interpreter.SiteGoal;
import dev.fencing.java.claims.transactions.model.KeyFields;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.rows.RowListener;
import dev.fencing.java.claims.transactions.state.Identity;
import dev.fencing.java.claims.transactions.state.Site;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.program.assumptions.Doubt;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What one run of a method shows about some code that changes rows of a claim table. Each site has its own {@link Gap}.
 *
 * <pre>{@code
 * Job job = jobs.lock(task.id);
 * task.id = next;   // from here on, task.id does not name the locked row
 * }</pre>
 *
 * <p>A site is proved only if the run has met it, has entered every call that leads to it, and has seen no assignment
 * to a field of its key. So code that the run has skipped cannot pass unnoticed.
 */
abstract class RowProof implements SiteGoal, RowListener, GapListener, PairingListener {
    final TransactionModel model;
    final Member member;
    final Set<ClaimKeys.Pairing> pairings = new HashSet<>();
    final Set<Doubt> doubts = new HashSet<>();
    private final Set<Member> chain;
    private final Map<Member, Set<Span>> visited = new HashMap<>();
    private final Set<Identity.Step> keyFields = new HashSet<>();
    private final Set<Identity.Step> assigned = new HashSet<>();
    private final Set<Span> met = new HashSet<>();
    private final Map<Span, Gap> gaps = new HashMap<>();
    private @Nullable Gap limit;

    /** {@code chain} has the member with the sites, and the methods that lead to it on its thread. */
    RowProof(TransactionModel model, Member member, Set<Member> chain) {
        this.model = model;
        this.member = member;
        this.chain = chain;
    }

    /**
     * Returns the site of a call or assignment, if it is of interest. The span of a whole method stands for the
     * statement that a library runs for it.
     */
    abstract Optional<Site> siteAt(Member in, Span code);

    Optional<Gap> gapAt(Span site) {
        if (limit != null || gaps.containsKey(site)) {
            return Optional.ofNullable(limit != null ? limit : gaps.get(site));
        } else if (!Collections.disjoint(keyFields, assigned)) {
            return Optional.of(GapKind.CHANGING_KEY.of());
        }
        return met.contains(site) && visited.keySet().stream().allMatch(this::isCovered)
                ? Optional.empty()
                : Optional.of(Gap.UNKNOWN_ENTITY);
    }

    /** The run does not enter the methods of a local class, say, which may call the code too. */
    private boolean isCovered(Member caller) {
        return model.links().from(caller).stream()
                .filter(link -> chain.contains(link.callee()))
                .allMatch(link -> visited.getOrDefault(caller, Set.of())
                        .contains(link.call().span()));
    }

    @Override
    public Set<Site> sitesAt(Span root, TypedBody body, Optional<Expression> at) {
        at.ifPresent(each ->
                visited.computeIfAbsent(body.member(), key -> new HashSet<>()).add(each.span()));
        Span code = at.map(Expression::span).orElse(body.member().method().span());
        return siteAt(body.member(), code).map(Set::of).orElse(Set.of());
    }

    @Override
    public boolean isReachedFrom(Member other) {
        return chain.contains(other) || KeyFields.mayAssign(other, keyFields);
    }

    /** Each further field of a key selects more callees. */
    @Override
    public int revision() {
        return keyFields.size();
    }

    @Override
    public void assume(ClaimKeys.Pairing pairing) {
        pairings.add(pairing);
    }

    @Override
    public Optional<Set<Doubt>> assumed() {
        return Optional.of(doubts);
    }

    @Override
    public void locked(List<TrackedValue> key) {
        key.forEach(each -> each.identity().ifPresent(name -> keyFields.addAll(name.path())));
    }

    @Override
    public void assigned(KnownField field) {
        assigned.add(Identity.Step.of(field));
    }

    /** Notes that the run has reached a site. */
    public void met(Site site) {
        if (site.member().equals(member)) {
            met.add(site.at());
        }
    }

    @Override
    public void fail(Site site, Gap fault) {
        if (site.member().equals(member)) {
            gaps.putIfAbsent(site.at(), fault);
        }
    }

    @Override
    public void giveUp(Span root, Gap reason) {
        limit = reason;
    }

    /** Returns how many sites have failed, or more than there are after a limit. */
    int failures() {
        return limit == null ? gaps.size() : Integer.MAX_VALUE;
    }
}
