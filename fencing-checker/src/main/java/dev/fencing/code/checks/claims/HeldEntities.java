package dev.fencing.code.checks.claims;

import dev.fencing.code.checks.file.FileFindings;
import dev.fencing.code.commit.HeldRows;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.code.models.orm.EntityQueries;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.rule.Bindings;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.JavaPlace;
import dev.fencing.rule.Rule;
import dev.fencing.rule.WriteContext;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.SqlText;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.RowLock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks a write of the entity whose row a claim check holds. It is judged as the statement that has the same effect,
 * so the rules for a holder apply, and it is a step of the table's protocol.
 */
public record HeldEntities(ProgramIndex module, HeldRows rows, EntityQueries queries) {

    /** Checks a change of some attributes. Returns false if it is not proved. */
    boolean checkChange(Mention at, Entity entity, ClaimTable table, Set<String> attributes, FileFindings findings) {
        Optional<HeldRows.Change> change = rows.ofEntity(at.member(), at.at().span());
        if (change.isEmpty()) {
            return false;
        }
        Map<String, Set<Optional<String>>> values = new TreeMap<>();
        attributes.forEach(each -> values.put(each, Set.of(Optional.empty())));
        List<String> classes = module.withSupertypes(entity.className());
        change.get().values().forEach((field, stored) -> {
            if (classes.contains(Names.parent(field))) {
                values.put(Names.simple(field), stored);
            }
        });
        String epoch = attribute(entity, table.epochColumn());
        boolean clearsTicket = table.hasTicket() && Set.of(Optional.of("NULL")).equals(values.get(epoch));
        // Nothing shows that an epoch which Java has computed is greater, or that a ticket is new.
        if ((values.containsKey(epoch) && !clearsTicket)
                || table.keyColumns().stream().anyMatch(each -> values.containsKey(attribute(entity, each)))
                || Stream.concat(
                                Stream.of(table.epochColumn(), table.statusColumn(), table.leaseColumn()),
                                table.holderColumn().stream())
                        .map(each -> attribute(entity, each))
                        .anyMatch(each ->
                                values.keySet().stream().anyMatch(embedded -> each.startsWith(embedded + ".")))) {
            return false;
        }
        String status = attribute(entity, table.statusColumn());
        for (Optional<String> outcome : values.getOrDefault(status, Set.of(Optional.empty()))) {
            String assignments = values.entrySet().stream()
                    .map(each -> "e." + each.getKey() + " = "
                            + (each.getKey().equals(status) ? outcome : only(each.getValue()))
                                    .orElse(":" + each.getKey()))
                    .collect(Collectors.joining(", "));
            if (!check(
                    at,
                    "UPDATE " + entity.name() + " e SET " + assignments,
                    change.get().lock(),
                    findings)) {
                return false;
            }
        }
        return true;
    }

    /** The same for a call that saves or deletes the entity. Saving a managed entity adds nothing to its changes. */
    boolean checkCall(Mention at, Entity entity, boolean deletes, FileFindings findings) {
        return rows.ofEntity(at.member(), at.at().span())
                .filter(each -> !deletes || check(at, "DELETE FROM " + entity.name() + " e", each.lock(), findings))
                .isPresent();
    }

    /** If the statement has an error, the caller reports the code that the user has written. */
    private boolean check(Mention at, String statement, RowLock lock, FileFindings findings) {
        SqlText text =
                SqlText.builder().appendAt(statement, at.at().span().start()).build();
        JavaPlace place = new JavaPlace(
                new JavaPlace.Permission.None(),
                false,
                false,
                true,
                Bindings.unknown(),
                Optional.empty(),
                WriteContext.NONE.with(List.of(), new OfHeldRow(lock)));
        CheckResult result =
                queries.check(at.member().in().file().path(), module.sql().parse(text), place);
        if (result.findings().stream()
                .anyMatch(each -> each.rule() != Rule.RevivedJob && each.rule() != Rule.EpochReset)) {
            return false;
        }
        result.findings().forEach(each -> findings.add(findings.allowances(at.member()), each.withoutEdits()));
        result.sites().forEach(findings::add);
        return true;
    }

    private String attribute(Entity entity, String column) {
        return Entities.of(module).attribute(entity, column);
    }

    private static Optional<String> only(Set<Optional<String>> values) {
        return values.size() == 1 ? values.iterator().next() : Optional.empty();
    }

    private record OfHeldRow(RowLock selectHeldRow) implements WriteContext.Values {
        @Override
        public Optional<BoundValue> boundTo(String name, int ordinal) {
            return Optional.empty();
        }
    }
}
