package dev.fencing.java.claims.transactions.claimcheck;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.model.AssumedSql;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.Identity;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.claims.transactions.state.Transaction;
import dev.fencing.java.claims.transactions.statements.ExecutedSql;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sqlrules.check.StatementRole;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides which claims a statement checks, from the values that are bound to it.
 *
 * <pre>{@code
 * jobs.complete(job.id(), job.epoch());       // checks the claim of job
 * jobs.complete(job.id(), job.epoch() + 1);   // checks none
 * }</pre>
 *
 * <p>A row that has the claim's key and epoch has not been claimed since, and the statement's lock keeps it so until
 * the transaction ends. That holds only for the unchanged epoch of exactly one claim, with the key of the same claim.
 * Any other statement checks nothing, so the writes beside it stay unproved.
 */
public final class CheckedClaims {

    private final TransactionModel model;
    private final BuiltObjects built;
    private final ClaimKeys keys;
    private final FlawListener flaws;
    private final boolean countsClaims;

    public CheckedClaims(
            TransactionModel model, BuiltObjects built, ClaimKeys keys, FlawListener flaws, boolean countsClaims) {
        this.model = model;
        this.built = built;
        this.keys = keys;
        this.flaws = flaws;
        this.countsClaims = countsClaims;
    }

    /**
     * Returns the claims that every possible text of a statement checks, in a way that gives the same kind of result.
     */
    public Set<ClaimId> of(Invocation call, ConnectionId connection, List<ExecutedSql.Sql> sql, State state) {
        Set<Set<ClaimId>> claims =
                sql.stream().map(each -> ofText(call, connection, each, state)).collect(Collectors.toSet());
        long results = sql.stream()
                .map(each -> List.of(each.role().output(), each.outcome()))
                .distinct()
                .count();
        return claims.size() == 1 && results == 1 ? claims.iterator().next() : Set.of();
    }

    private Set<ClaimId> ofText(Invocation call, ConnectionId connection, ExecutedSql.Sql sql, State state) {
        if (sql.role().check().isEmpty()) {
            return sql.role().flaw().map(why -> flawed(call, why)).orElse(Set.of());
        }
        StatementRole.Check check = sql.role().check().get();
        Position statement =
                call.targets().stream().findFirst().map(Position::of).orElse(call.position());
        if (check.isAssumed() && !model.assumptions().grant(new AssumedSql(model).doubtsAbout(statement))) {
            flaws.flaw(Gap.otherEpoch(call.frame().member()));
            return Set.of();
        } else if (check.epoch().equals(StatementRole.Bind.UNKNOWN)) {
            return assumed().ofOneJob(TrackedValue.from(call.operands()));
        }
        TrackedValue epoch = valueOf(sql, check.epoch(), call, state);
        Map<String, TrackedValue> key = new LinkedHashMap<>();
        check.key().forEach((column, parameter) -> key.put(column, valueOf(sql, parameter, call, state)));
        // Outside a transaction, a check protects no other statement, so it needs no assumption.
        boolean mayAssume = state.on(connection).isPresent() || check.isAssumed();
        Supplier<Set<ClaimId>> assumed =
                () -> mayAssume ? assumed().ofStatement(key.values(), epoch, sql, call) : Set.of();
        boolean isOfClaim = isEpochOfOneClaim(epoch)
                || (mayAssume
                        && check.table().hasTicket()
                        && check.hasKey()
                        && assumed().isKeptTicket(key.values(), epoch, sql, call));
        if (!isOfClaim && assumed.get().isEmpty()) {
            Member method = call.frame().member();
            flaws.flaw(isOfOtherCollection(epoch) ? Gap.regrouped(method) : Gap.otherEpoch(method));
            return Set.of();
        }
        if (!check.hasKey() && !model.claimMethods().giveEachRowItsTicket(check.table())) {
            return flawed(
                    call,
                    "does not select one job by its key ("
                            + String.join(", ", check.table().keyColumns())
                            + "), and a claim may give several jobs the same ticket");
        }
        if (!check.table().hasTicket() && !model.claimMethods().mayAlwaysClaim(check.table(), check.constantKey())) {
            return flawed(call, "selects its row by a constant that is not known to be the key of the claim");
        }
        Set<ClaimId> proved = isOfClaim ? ofKey(check.table(), key, check.hasKey(), epoch) : Set.of();
        Set<ClaimId> claims = proved.isEmpty() ? assumed.get() : proved;
        if (claims.isEmpty()) {
            flaws.flaw(Gap.otherKey(call.frame().member()));
        } else if (sql.isMapperQuery()
                && state.on(connection).filter(Transaction::failed).isPresent()) {
            return flawed(call, "may be answered from the session's cache, after a failed statement");
        }
        return claims;
    }

    /** Returns the claims that are checked if the row with this key has this epoch. */
    public Set<ClaimId> ofRow(ClaimTable table, List<TrackedValue> values, TrackedValue epoch) {
        Map<String, TrackedValue> key = new LinkedHashMap<>();
        values.forEach(each -> key.put(table.keyColumns().get(key.size()), each));
        return isEpochOfOneClaim(epoch) ? ofKey(table, key, true, epoch) : Set.of();
    }

    public AssumedClaims assumed() {
        return new AssumedClaims(model, keys);
    }

    /** Returns the state in which the check of some claims has found its row. */
    public State hold(ConnectionId connection, Set<ClaimId> claims, State state) {
        Set<ClaimId> held = countsClaims ? ClaimId.union(claims, Set.of(ClaimId.CANDIDATES)) : claims;
        return state.update(connection, each -> each.check(held));
    }

    private Set<ClaimId> ofKey(
            ClaimTable table, Map<String, TrackedValue> values, boolean isWhole, TrackedValue epoch) {
        Set<ClaimId> claims = new HashSet<>(epoch.claims());
        for (Map.Entry<String, TrackedValue> each : values.entrySet()) {
            TrackedValue key = each.getValue();
            claims.addAll(keys.rowsOf(key));
            boolean isKey = keys.isKey(new ClaimKeys.Column(each.getKey(), table.hasTicket()), key, epoch);
            boolean isOfOtherJob = !claims.containsAll(key.claims());
            // Any row of a batch has its ticket, so a computed key may find another one.
            boolean mayBeOtherRow = table.hasTicket() && !key.exact();
            if (isWhole && (!isKey || isOfOtherJob || mayBeOtherRow)) {
                return Set.of();
            }
        }
        return claims;
    }

    /** Returns the value of a bind parameter. */
    TrackedValue valueOf(ExecutedSql.Sql sql, StatementRole.Bind parameter, Invocation call, State state) {
        return sql.bound()
                .of(parameter, call, state)
                .map(bound -> {
                    Optional<Identity> name = bound.value().identity();
                    for (Identity.Step step : bound.properties()) {
                        name = name.map(each -> built.then(each, step));
                    }
                    return keys.ofValue(bound.value().named(name));
                })
                .orElse(TrackedValue.UNKNOWN);
    }

    private Set<ClaimId> flawed(Invocation call, String why) {
        flaws.flaw(Gap.flawedCheck(call.frame().member(), why));
        return Set.of();
    }

    private static boolean isOfOtherCollection(TrackedValue value) {
        return value.epoch()
                && value.claim().isPresent()
                && value.identity().flatMap(Identity::collection).isPresent();
    }

    private static boolean isEpochOfOneClaim(TrackedValue value) {
        return value.claim().isPresent() && value.exact() && value.epoch();
    }
}
