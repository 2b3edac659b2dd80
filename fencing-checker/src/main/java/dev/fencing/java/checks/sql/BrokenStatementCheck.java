package dev.fencing.java.checks.sql;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.proof.ProofRules;
import dev.fencing.sql.proof.fence.FenceProof;
import dev.fencing.sql.proof.fence.Verdict;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Condition;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.fix.RepeatedWrites;
import dev.fencing.sqlrules.message.Language;
import dev.fencing.sqlrules.message.Messages;
import dev.fencing.sqlrules.parse.ParsedSql;
import dev.fencing.sqlrules.result.UnprovedWrites;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reports a statement that has the epoch predicate, but that its library cannot run as it is written. */
record BrokenStatementCheck(ProgramIndex module, Declarations declarations, SqlUse use, ParsedSql sql) {

    private record Unmapped(Entity entity, String attribute, String column, String mapped) {
        String message() {
            return "This query cannot run, because " + entity.in().type().name() + " has no attribute " + attribute
                    + ".";
        }

        String fix() {
            if (!mapped.equals(attribute)) {
                return "Remove " + attribute + " from the query, because the attribute for " + column + " is " + mapped
                        + ".";
            }
            String mapping = "@Column(name = \"" + column + "\", insertable = false, updatable = false) ";
            boolean isKotlin = Language.of(entity.in().file().path()) == Language.KOTLIN;
            return "Give " + entity.in().type().name() + " this attribute: " + mapping
                    + (isKotlin ? "var " + attribute + ": Long = 0" : "long " + attribute + ";");
        }
    }

    /** Returns the result that replaces that of a statement whose SQL is fenced. */
    Optional<CheckResult> check(CheckResult fenced) {
        if (use.is(SqlUse.Trait.CHECKED_ELSEWHERE)) {
            return Optional.empty();
        }
        Optional<CheckResult> misordered = sql.writes().stream()
                .flatMap(write -> checkOrder(write, fenced).stream())
                .findFirst();
        if (misordered.isPresent()) {
            return misordered;
        }
        return unmapped().map(missing -> UnprovedWrites.broken(fenced, missing.message(), missing.fix()));
    }

    /** Completes a fix that uses an attribute which the entity lacks. */
    Finding withMapping(Finding finding) {
        return unmapped()
                .map(missing ->
                        finding.withFix(finding.fixKind(), finding.fix().and(Fix.Caller.ANY, "-- " + missing.fix())))
                .orElse(finding);
    }

    private Optional<Unmapped> unmapped() {
        if (use.language() != Operation.Language.ENTITIES || use.generated().isPresent()) {
            return Optional.empty();
        }
        Entities entities = Entities.of(module);
        List<Entity> written = sql.writes().stream()
                .flatMap(write -> Target.tableOf(write).stream())
                .flatMap(name -> entities.inQueries(name).stream())
                .toList();
        if (written.size() != 1) {
            return Optional.empty();
        }
        Entity entity = written.get(0);
        List<String> columns = entity.rows().stream()
                .flatMap(name -> declarations.fenced(name).stream())
                .filter(FencedTable::hasEpochColumn)
                .limit(1)
                .flatMap(table -> Stream.concat(Stream.of(table.epochColumn()), table.sequenceColumn().stream()))
                .toList();
        for (String column : columns) {
            String mapped = entities.attribute(entity, column);
            if (lacks(entity, mapped)) {
                return Optional.of(new Unmapped(entity, mapped, column, mapped));
            }
            // The query may use the column's usual attribute although the entity has given it another name.
            String usual = Entities.camelCase(column);
            if (!mapped.contains(".") && assigns(usual) && lacks(entity, usual)) {
                return Optional.of(new Unmapped(entity, usual, column, mapped));
            }
        }
        return Optional.empty();
    }

    private boolean assigns(String attribute) {
        return sql.writes().stream()
                .anyMatch(write -> write instanceof Write.Update update
                        && update.assignments().stream()
                                .anyMatch(each -> each.column().equalsIgnoreCase(attribute)));
    }

    /** Hibernate also resolves the attributes of subclasses. A path into an embedded object has been found. */
    private boolean lacks(Entity entity, String attribute) {
        return !attribute.contains(".")
                && Stream.concat(Stream.of(entity), Entities.of(module).below(entity.className()).stream())
                        .flatMap(each -> module.withSupertypes(each.className()).stream())
                        .filter(type -> !LibraryTypes.isStandard(type))
                        .noneMatch(type -> mayDeclare(type, attribute));
    }

    /** A name that is derived from a column has lost its letter case, as {@code writerEpoch} does. */
    private boolean mayDeclare(String type, String attribute) {
        Known known = module.mappedType(type).orElse(null);
        if (known == null) {
            return module.signature(type).filter(Known::isInterface).isEmpty();
        }
        return known.fields()
                .filter(each -> each.field().name().equalsIgnoreCase(attribute))
                .findFirst()
                .map(field -> Attribute.of(module, field).isPersistent())
                .orElseGet(() -> known.type().methods().stream()
                        .anyMatch(getter -> Names.property(getter.name()).equalsIgnoreCase(attribute)));
    }

    /** On MySQL, jOOQ repeats an upsert's condition in each assignment, where it sees the earlier assignments. */
    private Optional<CheckResult> checkOrder(Write write, CheckResult fenced) {
        if (!use.is(SqlUse.Trait.BUILT)
                || !(write instanceof Write.Insert insert
                        && insert.onExisting() instanceof Write.OnExisting.Updates update)) {
            return Optional.empty();
        }
        FencedTable table = Target.tableOf(write).flatMap(declarations::fenced).orElse(null);
        if (table == null || !table.hasEpochColumn() || !runsOnMySql()) {
            return Optional.empty();
        }
        List<String> columns =
                update.assignments().stream().map(Assignment::column).toList();
        int epoch = columns.indexOf(table.epochColumn());
        if (epoch < 0) {
            return Optional.empty();
        }
        // A comparison with <= still holds for the new epoch.
        if (!columns.stream().skip(epoch).allMatch(table.epochColumn()::equals)
                && table.sequenceColumn().isEmpty()
                && FenceProof.prove(insert, RepeatedWrites.refusedIn(table), ProofRules.CODE, declarations)
                        instanceof Verdict.Fenced) {
            return Optional.of(UnprovedWrites.broken(
                    fenced,
                    "This upsert never updates the columns that it sets after the epoch. On MySQL, the condition moves into each assignment, and then sees the new epoch.",
                    "Set the epoch last."));
        }
        for (String column : columns.subList(0, epoch)) {
            // The sequence decides only between equal epochs, so it cannot keep a newer one from being stored.
            if (!table.sequenceColumn().equals(Optional.of(column)) && conditionMayRead(column)) {
                String message = "This upsert may change " + column
                        + " without storing the epoch. On MySQL, the condition moves into each assignment, and may then read the new "
                        + column + ".";
                String fix = "Remove the predicate, and declare "
                        + Messages.otherFence(table.name().toString()) + ".";
                return Optional.of(UnprovedWrites.broken(fenced, message, fix));
            }
        }
        return Optional.empty();
    }

    private boolean conditionMayRead(String column) {
        Expansion.Values operands = Expansion.all(use.operands());
        return !operands.complete()
                || operands.alternatives().stream()
                        .map(each -> new Condition(
                                List.of(module.sql().parse(each.atUse()).tokens())))
                        .anyMatch(each -> each.mayRead(column));
    }

    /** The rendered statement is in PostgreSQL's syntax whatever the database, so its own dialect says nothing. */
    private boolean runsOnMySql() {
        return Set.of("mysql", "mariadb")
                .contains(module.sql().parse(SqlText.of("")).dialect().id());
    }
}
