package dev.fencing.sqlrules.context;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.ProofRules;
import dev.fencing.sql.proof.fence.ClaimCheck;
import dev.fencing.sql.schema.Column;
import dev.fencing.sql.schema.ForeignKey;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.schema.SchemaChange;
import dev.fencing.sql.schema.StoredDefinition;
import dev.fencing.sql.schema.Table;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists what the foreign keys, triggers and rules of a schema write when a table changes. */
record Reactions(DeclaredTables tables, TableResolver resolver, Schema schema) {

    /**
     * One write of a foreign key, a trigger or a rule.
     *
     * @param causes the changes to the table {@code on} that it reacts to
     * @param fenced the tables without an epoch column that it writes
     * @param source identifies the foreign key or the routine; see {@link IndirectWriteFinder#link}
     * @param name how a message calls it
     */
    record Reaction(
            TableName on,
            List<Modification> causes,
            TableName writes,
            List<Modification> effects,
            List<FencedTable> fenced,
            String source,
            String name,
            boolean isForeignKey) {}

    List<Reaction> all() {
        List<Reaction> all = new ArrayList<>();
        for (Table table : schema.tables()) {
            table.foreignKeys().stream().filter(ForeignKey::writesChildren).forEach(key -> add(key, table, all));
        }
        Map<String, List<StoredDefinition>> routines = schema.definitions().stream()
                .filter(each -> each.kind() == StoredDefinition.Kind.ROUTINE)
                .collect(Collectors.groupingBy(each -> each.name().name()));
        for (StoredDefinition trigger : schema.definitions()) {
            trigger.on()
                    .ifPresent(on -> Stream.concat(
                                    Stream.of(trigger),
                                    trigger.calls().stream()
                                            .flatMap(name -> routines.getOrDefault(name.name(), List.of()).stream()))
                            .flatMap(body -> schema.statement(body).writes().stream())
                            .forEach(write -> of(trigger, on, write).ifPresent(all::add)));
        }
        return all;
    }

    private void add(ForeignKey key, Table child, List<Reaction> into) {
        List<FencedTable> fenced = withoutEpoch(resolver.declared(child, schema).stream());
        Modification update = Modification.update(key.columns(), true);
        String name = "its foreign key to " + key.parent();
        if (key.onDelete() != ForeignKey.Action.REFUSE) {
            Modification effect = key.onDelete() == ForeignKey.Action.CASCADE ? Modification.DELETE : update;
            into.add(new Reaction(
                    key.parent(),
                    List.of(Modification.DELETE),
                    child.name(),
                    List.of(effect),
                    fenced,
                    source(key),
                    name,
                    true));
        }
        if (key.onUpdate() != ForeignKey.Action.REFUSE) {
            Modification cause = Modification.update(referenced(key), true);
            into.add(new Reaction(
                    key.parent(), List.of(cause), child.name(), List.of(update), fenced, source(key), name, true));
        }
    }

    private List<String> referenced(ForeignKey key) {
        return !key.referenced().isEmpty()
                ? key.referenced()
                : schema.tables(key.parent()).stream()
                        .flatMap(parent -> parent.columns().stream())
                        .filter(Column::inKey)
                        .map(Column::name)
                        .toList();
    }

    /** A write that checks the claim is fenced whoever sets it off, and a TRUNCATE is fenced by nobody. */
    private Optional<Reaction> of(StoredDefinition trigger, TableName on, Write write) {
        if (!(write instanceof Write.ToTable toTable)
                || !(toTable.target().name() instanceof Target.Name.Known target)
                || write.at().is(0, "TRUNCATE")
                || ClaimCheck.of(
                                toTable,
                                ProofRules.ROUTINE.withClaimTables(tables.claimTableNames()),
                                tables.declarations())
                        instanceof ClaimCheck.Checked) {
            return Optional.empty();
        }
        return Optional.of(new Reaction(
                on,
                events(schema.statement(trigger)),
                target.table(),
                Modification.of(toTable),
                withoutEpoch(resolver.written(target.table(), schema).stream().map(WrittenTable::declared)),
                source(write),
                (trigger.kind() == StoredDefinition.Kind.RULE ? "the rule " : "the trigger ") + trigger.name(),
                false));
    }

    /** Reads the events before the body, as in {@code AFTER INSERT OR UPDATE OF state ON t}. */
    private static List<Modification> events(SchemaChange.Define trigger) {
        Tokens tokens = trigger.at();
        boolean isRule = trigger.definition().kind() == StoredDefinition.Kind.RULE;
        List<Modification> events = new ArrayList<>();
        for (int i = 0; i < tokens.size() && !endsHead(tokens, i, isRule); i++) {
            if (tokens.is(i, "UPDATE")) {
                List<String> columns = new ArrayList<>();
                for (int at = i + 1; tokens.is(at, at == i + 1 ? "OF" : ",") && at + 1 < tokens.size(); at += 2) {
                    columns.add(tokens.get(at + 1).value());
                }
                events.add(Modification.update(columns, false));
            }
            for (Modification event : List.of(Modification.INSERT, Modification.DELETE, Modification.TRUNCATE)) {
                if (tokens.is(i, event.kind().name())) {
                    events.add(event);
                }
            }
        }
        return events.isEmpty()
                ? List.of(Modification.INSERT, Modification.update(List.of(), false), Modification.DELETE)
                : events;
    }

    private static boolean endsHead(Tokens tokens, int at, boolean isRule) {
        return isRule
                ? tokens.is(at, "TO")
                : tokens.isAny(at, "EACH", "BEGIN", "DECLARE")
                        || (tokens.is(at, "AS") && !tokens.is(at - 1, "EXECUTE"));
    }

    static String source(ForeignKey key) {
        return "key " + key.parent().name();
    }

    static String source(Write triggered) {
        return "routine " + triggered.writeScope().routine().orElse("");
    }

    private static List<FencedTable> withoutEpoch(Stream<DeclaredTable> declared) {
        return declared.filter(each -> !each.hasEpochColumn())
                .map(each -> ((DeclaredTable.Fenced) each).table())
                .toList();
    }
}
