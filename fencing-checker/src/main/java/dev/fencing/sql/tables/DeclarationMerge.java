package dev.fencing.sql.tables;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/** Merges declarations from several sources. A table may be declared more than once if the declarations agree. */
final class DeclarationMerge {

    private DeclarationMerge() {}

    static List<FencedTable> fenced(List<FencedTable> first, List<FencedTable> second) {
        return merge(first, second, FencedTable::name, DeclarationMerge::mergeEqual);
    }

    static List<ClaimTable> claims(List<ClaimTable> first, List<ClaimTable> second) {
        return merge(first, second, ClaimTable::name, DeclarationMerge::mergeEqual);
    }

    private static <T> List<T> merge(
            List<T> first, List<T> second, Function<T, TableName> name, BinaryOperator<T> ofSameName) {
        Map<TableName, T> tables = new LinkedHashMap<>();
        Stream.concat(first.stream(), second.stream())
                .forEach(table -> tables.merge(name.apply(table), table, ofSameName));
        return new ArrayList<>(tables.values());
    }

    private static FencedTable mergeEqual(FencedTable one, FencedTable other) {
        requireEqual(one.name(), "fence", one.fence().name(), other.fence().name());
        requireEqual(one.name(), "epoch column", one.epochColumn(), other.epochColumn());
        requireEqual(
                one.name(),
                "comparison",
                one.comparison().name(),
                other.comparison().name());
        Optional<String> sequence = either(one.name(), "sequence column", one.sequenceColumn(), other.sequenceColumn());
        Optional<String> repository = either(one.name(), "repository", one.repository(), other.repository());
        return new FencedTable(
                one.name(),
                one.epochColumn(),
                one.comparison(),
                sequence,
                repository,
                one.fence(),
                one.oneJobPerRow() || other.oneJobPerRow(),
                one.requestsMayWrite() || other.requestsMayWrite());
    }

    private static ClaimTable mergeEqual(ClaimTable one, ClaimTable other) {
        requireEqual(one.name(), "epoch column", one.epochColumn(), other.epochColumn());
        requireEqual(one.name(), "token", one.hasTicket() ? "ticket" : "epoch", other.hasTicket() ? "ticket" : "epoch");
        requireEqual(one.name(), "status column", one.statusColumn(), other.statusColumn());
        requireEqual(
                one.name(),
                "claimed statuses",
                String.join("|", one.claimedStatuses()),
                String.join("|", other.claimedStatuses()));
        requireEqual(one.name(), "lease column", one.leaseColumn(), other.leaseColumn());
        Optional<String> holder = either(one.name(), "holder column", one.holderColumn(), other.holderColumn());
        ClaimTable.LeaseKind lease = either(one.name(), "kind of lease", leaseKind(one), leaseKind(other))
                .map(ClaimTable.LeaseKind::valueOf)
                .orElse(ClaimTable.LeaseKind.UNKNOWN);
        if (one.declaredKey().isEmpty()) {
            return other.withHolder(holder).withLease(lease);
        }
        if (!other.declaredKey().isEmpty()) {
            requireEqual(one.name(), "key", String.join("|", one.declaredKey()), String.join("|", other.declaredKey()));
        }
        return one.withHolder(holder).withLease(lease);
    }

    private static Optional<String> leaseKind(ClaimTable table) {
        return Optional.of(table.leaseKind())
                .filter(kind -> kind != ClaimTable.LeaseKind.UNKNOWN)
                .map(Enum::name);
    }

    private static Optional<String> either(
            TableName table, String setting, Optional<String> one, Optional<String> other) {
        if (one.isPresent() && other.isPresent()) {
            requireEqual(table, setting, one.get(), other.get());
        }
        return one.or(() -> other);
    }

    private static void requireEqual(TableName table, String setting, String one, String other) {
        if (!one.equals(other)) {
            throw new DeclarationException("The table " + table + " is declared twice, once with the " + setting + " "
                    + one + " and once with " + other + ": make the declarations agree, or remove one.");
        }
    }
}
