package dev.fencing.java.claims.transactions.proofs;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.GapKind;
import dev.fencing.java.claims.transactions.RowStatement;
import dev.fencing.java.claims.transactions.claimcheck.FlawListener;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.rows.EntityListener;
import dev.fencing.java.claims.transactions.rows.ReturnedRowsCheck;
import dev.fencing.java.claims.transactions.rows.RowMapping;
import dev.fencing.java.claims.transactions.rows.RowSource;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.LockedRow;
import dev.fencing.java.claims.transactions.state.Site;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.tables.RowLock;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the changes that one method makes to locked entities into {@link RowStatement}s.
 *
 * <pre>{@code
 * Job job = jobs.lock(id);
 * if (job.status == READY) job.epoch++;   // UPDATE … SET epoch = epoch + 1 WHERE id = ? AND status = 'READY'
 * }</pre>
 *
 * <p>Under the lock, the row still has the tested values when the change commits, so the statement has the same effect.
 * Each path gives a statement, and the rules for SQL must accept them all. An attribute whose change the run has not
 * seen gets an unknown value.
 */
final class EntityProof extends RowProof implements EntityListener, FlawListener {
    private record Written(RowSource source, LockedRow row) {
        RowStatement.Role role() {
            if (!row.has(LockedRow.Flag.IN_CLAIM_METHOD)) {
                return RowStatement.Role.OTHER;
            }
            return ReturnedRowsCheck.newEpoch(source.mapping(), row).isPresent()
                    ? RowStatement.Role.CLAIM
                    : RowStatement.Role.IN_CLAIM_METHOD;
        }
    }

    private final Function<Member, Map<Span, HeldRowProofs.Change>> changes;
    private final Set<Written> written = new LinkedHashSet<>();
    private final Map<Site, Set<String>> stored = new HashMap<>();
    private final Set<Site> failed = new HashSet<>();
    private @Nullable Gap ofClaim;
    private @Nullable Gap flaw;

    EntityProof(
            TransactionModel model,
            Member member,
            Set<Member> chain,
            Function<Member, Map<Span, HeldRowProofs.Change>> changes) {
        super(model, member, chain);
        this.changes = changes;
    }

    @Override
    Optional<Gap> gapAt(Span site) {
        return super.gapAt(site)
                .or(() -> writtenAt(site).flatMap(each -> gapOf(each).stream()).findFirst());
    }

    /** A save adds nothing to the changes that are checked where they are made. */
    Stream<RowStatement> statementsAt(Span site) {
        HeldRowProofs.Change change = changeAt(new Site(site, member, site, "", true));
        boolean isCall = change.assigned().isEmpty() && change.inPlace().isEmpty();
        return writtenAt(site)
                .filter(each -> !isCall
                        || each.row().has(LockedRow.Flag.DELETED)
                        || each.row().has(LockedRow.Flag.STORED_ELSEWHERE))
                .flatMap(each -> statement(each).stream());
    }

    private Stream<Written> writtenAt(Span site) {
        return written.stream().filter(each -> each.row().sites().contains(new Site(site, member, site, "", true)));
    }

    private Optional<Gap> gapOf(Written change) {
        LockedRow row = change.row();
        RowMapping mapping = change.source().mapping();
        boolean claims = change.role() == RowStatement.Role.CLAIM;
        Optional<Gap> ofEpoch = row.stale()
                .or(() -> row.all(LockedRow.WrongEpoch.class)
                        .map(LockedRow.WrongEpoch::why)
                        .min(Comparator.comparing(Gap::kind).thenComparing(gap -> String.join(" ", gap.details()))))
                .or(() -> unseen(row)
                        .flatMap(each -> mapping.isEpoch(each)
                                ? Stream.of(GapKind.UNSEEN.of(each))
                                : mapping.refusal(each).stream())
                        .findFirst());
        if (ofEpoch.isPresent() || !claims) {
            return ofEpoch;
        }
        return row.has(LockedRow.Flag.STATUS_USED_OTHERWISE) && row.status().isEmpty()
                ? Optional.of(GapKind.UNKNOWN_STATUS.of())
                : Optional.ofNullable(ofClaim);
    }

    /** Returns the attributes that may get any value, because the run has not seen all that changes them. */
    private Stream<String> unseen(LockedRow row) {
        List<String> own = row.sites().stream()
                .flatMap(site -> Stream.concat(
                        changeAt(site).inPlace().stream(),
                        changeAt(site).assigned().stream()
                                .filter(each ->
                                        !stored.getOrDefault(site, Set.of()).contains(each))))
                .toList();
        boolean isDirty = !own.isEmpty()
                || !row.others().isEmpty()
                || row.all(LockedRow.Stored.class).findAny().isPresent();
        return Stream.concat(
                        own.stream(),
                        row.sites().stream()
                                .filter(any -> isDirty)
                                .flatMap(site -> changeAt(site).byCallbacks().stream()))
                .sorted();
    }

    private Optional<RowStatement> statement(Written change) {
        RowSource source = change.source();
        LockedRow row = change.row();
        Map<String, String> values = new TreeMap<>(row.others());
        row.all(LockedRow.Stored.class).forEach(each -> values.put(each.attribute(), each.sql()));
        unseen(row).forEach(each -> values.put(each, LockedRow.ANY_VALUE));
        if (values.isEmpty() && !row.has(LockedRow.Flag.DELETED)) {
            return Optional.empty();
        }
        String start = row.has(LockedRow.Flag.DELETED)
                ? "DELETE FROM " + source.target()
                : values.entrySet().stream()
                        .map(each -> source.mapping().column(each.getKey()) + " = "
                                + (each.getValue().equals(LockedRow.ANY_VALUE) ? ":" + each.getKey() : each.getValue()))
                        .collect(Collectors.joining(", ", "UPDATE " + source.target() + " SET ", ""));
        Optional<Gap> hint = row.all(LockedRow.Compared.class)
                .findFirst()
                .map(each -> GapKind.NULL_TICKET.of(each.at()))
                .or(() -> Optional.ofNullable(flaw))
                .filter(any ->
                        source.isCurrent() && !source.hasOwnEpoch(row) && !row.has(LockedRow.Flag.IN_CLAIM_METHOD));
        return Optional.of(new RowStatement(
                start + source.where(row),
                source.mapping().namesEntity(),
                source.isCurrent() ? RowLock.NONE : row.lock(),
                change.role(),
                source.at(),
                hint));
    }

    private HeldRowProofs.Change changeAt(Site site) {
        return Objects.requireNonNull(changes.apply(site.member()).get(site.at()));
    }

    @Override
    Optional<Site> siteAt(Member in, Span code) {
        return changes.apply(in).containsKey(code) ? Optional.of(new Site(code, in, code, "", true)) : Optional.empty();
    }

    @Override
    public Set<Site> sitesOf(Frame frame, Expression change) {
        return sitesAt(frame.root(change), frame.body(), Optional.of(change));
    }

    @Override
    public boolean onlyAssigns(Site site) {
        return changeAt(site).inPlace().isEmpty();
    }

    @Override
    public void stored(Set<Site> sites, String attribute) {
        sites.forEach(
                each -> stored.computeIfAbsent(each, key -> new HashSet<>()).add(attribute));
    }

    @Override
    public void written(RowSource source, LockedRow row) {
        written.add(new Written(source, row));
    }

    @Override
    public void fail(Site site, Gap fault) {
        failed.add(site);
        super.fail(site, fault);
    }

    @Override
    public boolean hasFailed(Site site) {
        return failed.contains(site);
    }

    @Override
    public void failClaim(Gap fault) {
        ofClaim = fault;
    }

    @Override
    public void flaw(Gap fault) {
        flaw = fault;
    }

    @Override
    public boolean isLost() {
        return failures() >= changes.apply(member).size();
    }
}
