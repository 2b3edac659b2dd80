package dev.fencing.rule.check;

import dev.fencing.rule.context.SeenUpdate;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.TableName;
import dev.fencing.table.TableOptions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Guesses for the survey whether a table holds jobs or locks, and how to declare it. It does if an update takes a free
 * or expired row, and sets a lease or a holder. A session also expires, but nobody takes it over then.
 */
public final class JobTableInference {

    /** A job table. If it has no epoch or ticket, its declaration names a column to add. */
    public record Inferred(ClaimTable table, boolean hasToken, List<SeenUpdate> claims, List<SeenUpdate> ofHolder) {}

    // Names only tell which column plays which part. The check never uses them.
    private static final Predicate<String> OF_CLAIM =
            named("(?<!re)lease|(?<![bc]|un)lock|claim|heartbeat|held|fenc|picked|epoch|generation");
    private static final Predicate<String> TIME =
            named("(_at|_ts|_on|time|timestamp|date|heartbeat)_?$|until|expir|deadline");
    private static final Predicate<String> EXPIRY = named("until|exp|deadline|next|due|visible|available");
    private static final Predicate<String> HOLDER = named("worker|holder|owner|(locked|claimed|leased|picked)_?by");
    private static final Predicate<String> TOKEN =
            named("token|ticket|version|epoch|generation$|fence|attempt|(claim|lease|lock)_?id");
    private static final Predicate<String> TICKET = named("^(?!.*fenc).*(token|ticket|id$)");
    private static final Predicate<String> STATUS = named("(status|state|phase)$|^(picked|locked|claimed)$");

    private final List<UpdateShape> updates;
    private final List<UpdateShape> inserts;

    private JobTableInference(List<UpdateShape> writes) {
        this.updates =
                writes.stream().filter(each -> !each.update().onlyInserts()).toList();
        this.inserts =
                writes.stream().filter(each -> each.update().onlyInserts()).toList();
    }

    /** Judges the updates of one table. {@code columns} gives the column of an attribute of its entity. */
    public static Optional<Inferred> of(List<SeenUpdate> updates, UnaryOperator<String> columns) {
        return new JobTableInference(updates.stream()
                        .map(each -> new UpdateShape(each, each.isOfEntity() ? columns : name -> name))
                        .toList())
                .infer();
    }

    private Optional<Inferred> infer() {
        Predicate<UpdateShape> isClaim =
                updates.stream().anyMatch(this::claims) ? this::claims : this::startsReapedLease;
        List<UpdateShape> candidates = updates.stream().filter(isClaim).toList();
        List<UpdateShape> claims = candidates.stream()
                .filter(each -> candidates.stream().noneMatch(other -> cancels(each, other)))
                .toList();
        return claims.stream()
                .max(Comparator.comparingLong(
                        claim -> Stream.of(lease(claim), holder(claim), token(claim), status(claim))
                                .flatMap(Optional::stream)
                                .count()))
                .map(claim -> inferred(claim, claims));
    }

    private Inferred inferred(UpdateShape claim, List<UpdateShape> claims) {
        ClaimTable table = declaration(claim);
        Optional<String> lease = lease(claim);
        Stream<UpdateShape> claiming = Stream.concat(
                claims.stream().filter(each -> lease(each).equals(lease)),
                inserts.stream().filter(each -> createsHeldRow(each, claim, table)));
        Stream<UpdateShape> ofHolder = token(claim)
                .map(this::ofHolder)
                .orElseGet(updates::stream)
                .filter(each ->
                        !claims.contains(each) && lease.filter(each::asksIfPast).isEmpty());
        return new Inferred(
                table,
                token(claim).isPresent(),
                claiming.map(UpdateShape::update).toList(),
                ofHolder.map(UpdateShape::update).toList());
    }

    private static boolean createsHeldRow(UpdateShape insert, UpdateShape claim, ClaimTable table) {
        if (table.hasStatus()) {
            return insert.constant(table.statusColumn())
                    .filter(table.claimedStatuses()::contains)
                    .isPresent();
        }
        // The first claim of a lock stores only its key and the claim. An enqueued job has further columns.
        String ofClaim = table.holderColumn().orElse(table.epochColumn());
        return insert.filled().anyMatch(ofClaim::equals)
                && !insert.constant(ofClaim).equals(Optional.of("0"))
                && insert.filled()
                        .allMatch(column ->
                                claim.assigns(column) || table.declaredKey().contains(column));
    }

    /** A cancel may also raise the epoch, but it takes free and held jobs alike, without waiting for their lease. */
    private boolean cancels(UpdateShape update, UpdateShape claim) {
        if (status(claim).isEmpty() || lease(claim).filter(update::asksIfPast).isPresent()) {
            return false;
        }
        String status = status(claim).orElseThrow();
        List<String> taken = update.accepted(status).toList();
        return claim.constant(status)
                .filter(held -> taken.contains(held)
                        && update.constant(status)
                                .filter(own -> !own.equals(held))
                                .isPresent()
                        && claim.accepted(status).anyMatch(free -> !free.equals(held) && taken.contains(free)))
                .isPresent();
    }

    private boolean claims(UpdateShape update) {
        Optional<String> lease = lease(update);
        Optional<String> holder = holder(update).filter(column -> !update.compares(column::equals));
        Optional<String> token = token(update).filter(OF_CLAIM);
        boolean takesExpired = lease.filter(update::asksIfPast).isPresent();
        if (update.clears(HOLDER.or(TOKEN.and(OF_CLAIM)))
                || update.compares(TICKET.and(OF_CLAIM).and(column -> !update.assigns(column) && isAssigned(column)))
                || (!takesExpired
                        && update.compares(HOLDER.or(TICKET.and(column -> !update.raises(column)))
                                .and(OF_CLAIM)))) {
            // It releases a job, or its holder renews it.
            return false;
        }
        if (takesExpired && (lease.filter(OF_CLAIM).isPresent() || holder.isPresent())) {
            return true;
        }
        if (lease.filter(OF_CLAIM).isPresent() && (holder.isPresent() || token.isPresent())) {
            // The free row may have been chosen by an earlier query.
            return true;
        }
        boolean takesFree = status(update).filter(update::mentions).isPresent()
                || holder.filter(update::asksIfNull).isPresent();
        boolean isOfHolder = token.isEmpty() && update.compares(HOLDER.or(TOKEN.and(OF_CLAIM)));
        // Many business rows have an owner, but only a job has a worker.
        boolean namesWorker = holder.filter(OF_CLAIM.or(named("worker"))).isPresent();
        return takesFree
                && !isOfHolder
                && (lease.filter(OF_CLAIM).isPresent()
                        || (takesExpired && (token.filter(TICKET).isPresent() || takesOver(update)))
                        || namesWorker
                        || (token.isPresent() && isLeftByHolder(update, token.get())));
    }

    /** Tells a ticket from a key with a similar name, such as {@code lock_id}. */
    private boolean isAssigned(String column) {
        return updates.stream().anyMatch(each -> each.assigns(column));
    }

    /** A claim by key, after a query has chosen the row, may show only in its reaper. A locked account has no lease. */
    private boolean startsReapedLease(UpdateShape update) {
        return status(update).or(() -> holder(update)).isPresent()
                && lease(update)
                        .filter(named("lock").negate().and(OF_CLAIM))
                        .filter(column -> updates.stream().anyMatch(each -> each.asksIfPast(column)))
                        .isPresent();
    }

    /** Whether it also takes a row that already has the status which it sets. A clean-up of old rows does not. */
    private static boolean takesOver(UpdateShape update) {
        return status(update).stream()
                .anyMatch(status -> update.required(status)
                        .anyMatch(required -> update.constant(status).equals(Optional.of(required))));
    }

    /** Whether another update compares the token, and requires the status that this one sets. */
    private boolean isLeftByHolder(UpdateShape claim, String token) {
        return status(claim).stream()
                .anyMatch(status -> ofHolder(token)
                        .filter(each -> !each.raises(token))
                        .flatMap(each -> each.required(status))
                        .anyMatch(required -> claim.constant(status).equals(Optional.of(required))));
    }

    private Optional<String> lease(UpdateShape claim) {
        Predicate<String> expires = column -> updates.stream().anyMatch(each -> each.asksIfPast(column));
        return claim.filled()
                .filter(TIME.and(OF_CLAIM.or(expires)))
                .max(Comparator.comparing(OF_CLAIM::test)
                        .thenComparing(expires::test)
                        .thenComparing(EXPIRY::test));
    }

    private static Optional<String> holder(UpdateShape claim) {
        return claim.filled().filter(HOLDER.and(TIME.or(TOKEN).negate())).findFirst();
    }

    private static Optional<String> status(UpdateShape claim) {
        return claim.filled().filter(STATUS).min(Comparator.comparingInt(String::length));
    }

    private Optional<String> token(UpdateShape claim) {
        Predicate<String> isCompared = column -> ofHolder(column).anyMatch(each -> !each.equals(claim));
        return claim.filled()
                .filter(TOKEN.and(TIME.negate()).and(OF_CLAIM.or(isCompared)))
                .max(Comparator.comparing(isCompared::test).thenComparing(OF_CLAIM::test));
    }

    private Stream<UpdateShape> ofHolder(String token) {
        return updates.stream().filter(each -> each.compares(token::equals));
    }

    private ClaimTable declaration(UpdateShape claim) {
        Optional<String> token = token(claim);
        List<UpdateShape> ofHolder = token.stream()
                .flatMap(this::ofHolder)
                .filter(each -> !claims(each))
                .toList();
        List<String> held =
                status(claim).map(status -> held(claim, status, ofHolder)).orElse(List.of());
        boolean isHeartbeat = lease(claim)
                .filter(EXPIRY.negate().and(column -> !claim.raises(column)))
                .isPresent();
        return new ClaimTable(
                TableName.of(claim.update().table()),
                token.orElse(TableOptions.CLAIM_EPOCH_COLUMN),
                status(claim).filter(any -> !held.isEmpty()).orElse(ClaimTable.NONE),
                held,
                lease(claim).orElse(ClaimTable.NONE),
                key(claim, ofHolder.isEmpty() ? updates : ofHolder),
                holder(claim).or(() -> holderOfLock(claim)),
                isHeartbeat ? ClaimTable.LeaseKind.HEARTBEAT : ClaimTable.LeaseKind.UNKNOWN,
                token.filter(TICKET.and(column -> !claim.raises(column))).isPresent());
    }

    /** Returns the statuses that the claim sets or the holder requires. The clean-up after a cancel is no holder's. */
    private List<String> held(UpdateShape claim, String status, List<UpdateShape> ofHolder) {
        List<String> cancelled = updates.stream()
                .filter(each -> claims(each) && cancels(each, claim))
                .flatMap(each -> each.constant(status).stream())
                .toList();
        return Stream.concat(claim.constant(status).stream(), ofHolder.stream().flatMap(each -> each.required(status)))
                .filter(each -> !cancelled.contains(each))
                .distinct()
                .toList();
    }

    /** If a claim without a status binds one value besides its lease and token, that names the holder. */
    private static Optional<String> holderOfLock(UpdateShape claim) {
        List<String> others = claim.filled()
                .filter(TIME.or(TOKEN).negate())
                .filter(claim::binds)
                .toList();
        return status(claim).isEmpty() && others.size() == 1 ? Optional.of(others.get(0)) : Optional.empty();
    }

    /** Returns the fewest columns by which an update finds a job. */
    private static List<String> key(UpdateShape claim, List<UpdateShape> finding) {
        return finding.stream()
                .map(each -> each.compared(column -> !claim.assigns(column) && !each.assigns(column))
                        .toList())
                .filter(columns -> !columns.isEmpty())
                .map(columns -> columns.contains("id") ? List.of("id") : columns)
                .min(Comparator.comparing((List<String> columns) -> !columns.contains("id"))
                        .thenComparingInt(List::size))
                .orElse(List.of());
    }

    private static Predicate<String> named(String pattern) {
        return Pattern.compile(pattern).asPredicate();
    }
}
