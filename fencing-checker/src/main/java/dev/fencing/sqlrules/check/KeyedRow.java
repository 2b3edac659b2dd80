package dev.fencing.sqlrules.check;

import dev.fencing.finding.WriteContext;
import dev.fencing.sql.proof.ProofRules;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.proof.claim.ClaimProof;
import dev.fencing.sql.proof.claim.ClaimSetting;
import dev.fencing.sql.proof.claim.ClaimVerdict;
import dev.fencing.sql.proof.claim.RowKeys;
import dev.fencing.sql.proof.fence.InsertProof;
import dev.fencing.sql.proof.fence.JobRowCheck;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.context.ConfiguredTables;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A statement that deletes a held row of a claim table by its key, or that inserts a row with a key of its own choice.
 *
 * @param key the value of each key column
 */
public record KeyedRow(ClaimTable table, boolean isInsert, List<Part> key) {

    /** A bind parameter, or else a literal. A value that a query supplies has neither. */
    public record Part(Optional<StatementRole.Bind> parameter, Optional<String> literal) {}

    /** Returns those of a text. A ticket is never issued twice, so its table has none. */
    public static List<KeyedRow> in(ClaimStatements statements, ParsedSql written, WriteContext context) {
        ParsedSql text = ConfiguredTables.resolve(written, context.configuredTables(), statements.declarations());
        List<KeyedRow> found = new ArrayList<>();
        for (Write write : text.writes()) {
            ClaimTable table = Target.tableOf(write)
                    .flatMap(statements.declarations()::claim)
                    .orElse(null);
            if (table == null || table.hasTicket()) {
                continue;
            }
            Map<String, Term> values = write instanceof Write.Delete delete
                    ? deleted(delete, table, statements.setting(text, context))
                    : inserted(write);
            List<Part> key = table.keyColumns().stream()
                    .flatMap(column -> Stream.ofNullable(values.get(column)))
                    .flatMap(value -> part(value, text).stream())
                    .toList();
            if (!key.isEmpty() && key.size() == table.keyColumns().size()) {
                found.add(new KeyedRow(table, write instanceof Write.Insert, key));
            }
        }
        return found.stream().map(row -> row.fedBy(found)).toList();
    }

    /**
     * In {@code WITH old AS (DELETE … RETURNING id) INSERT … SELECT id FROM old}, the query supplies the deleted key.
     */
    private KeyedRow fedBy(List<KeyedRow> all) {
        boolean isQueried = key.stream()
                .allMatch(each -> each.parameter().isEmpty() && each.literal().isEmpty());
        return all.stream()
                .filter(each -> isQueried && !each.isInsert() && each.table().equals(table))
                .findFirst()
                .map(delete -> new KeyedRow(table, true, delete.key()))
                .orElse(this);
    }

    private static Map<String, Term> deleted(Write.Delete delete, ClaimTable table, ClaimSetting setting) {
        boolean isFreeJob = table.hasStatus()
                && ClaimProof.check(delete, table, ProofRules.CODE, setting) instanceof ClaimVerdict.Sound sound
                && !sound.acknowledges();
        return isFreeJob
                ? Map.of()
                : JobRowCheck.required(
                        delete.target().alias().orElse(table.name().name()),
                        delete.condition().parts());
    }

    static Map<String, Term> inserted(Write write) {
        Map<String, Term> values = new HashMap<>();
        InsertProof.values(write).forEach((column, all) -> values.put(column, TermParser.parse(all.get(0))));
        return values;
    }

    /** A default, a sequence or a function generates the key. */
    private static Optional<Part> part(Term term, ParsedSql text) {
        Term value = term instanceof Term.Cast cast ? cast.value() : term;
        if (value instanceof Term.Parameter parameter) {
            return Optional.of(new Part(
                    Optional.of(new StatementRole.Bind(
                            parameter.token().value(), RowKeys.ordinal(text.tokens(), parameter.token()))),
                    Optional.empty()));
        } else if (value instanceof Term.Text || value instanceof Term.Numeral) {
            return Optional.of(new Part(Optional.empty(), Optional.of(value.toString())));
        }
        return value instanceof Term.Column
                ? Optional.of(new Part(Optional.empty(), Optional.empty()))
                : Optional.empty();
    }
}
