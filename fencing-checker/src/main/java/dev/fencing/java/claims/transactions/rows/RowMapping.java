package dev.fencing.java.claims.transactions.rows;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.GapKind;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.state.TrackedConstant;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sqlrules.check.ClaimNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Relates the attributes of an object to the columns of the claim table from which it was read.
 *
 * <pre>{@code
 * job.status = Status.DONE;   // 'DONE' or its ordinal, as the field's mapping says
 * }</pre>
 *
 * <p>A constant has a literal only if the stored form is known. A column of the claim that JPA may not write as it is
 * assigned is refused, because the statement would then promise a change that never happens.
 *
 * @param table the table as its query names it, which may be by its entity
 * @param columns the columns of that table, by their attributes
 * @param entity the entity, if JPA manages the object
 */
public record RowMapping(
        ProgramIndex module,
        ClaimTable table,
        boolean namesEntity,
        Map<String, String> columns,
        Optional<Entities.Entity> entity) {
    static RowMapping ofEntity(TransactionModel model, ClaimTable table, Entities.Entity entity) {
        ClaimTable declared = model.sql().declarationOf(table);
        List<String> inTable = ClaimNames.columnsOf(declared);
        List<String> inQuery = ClaimNames.columnsOf(table);
        Map<String, String> columns = new HashMap<>();
        for (int i = 0; i < inTable.size(); i++) {
            columns.put(Entities.of(model.module()).attribute(entity, inTable.get(i)), inQuery.get(i));
        }
        return new RowMapping(model.module(), table, !declared.equals(table), columns, Optional.of(entity));
    }

    boolean is(String attribute, String column) {
        return column.equals(columns.get(attribute));
    }

    public boolean isEpoch(String attribute) {
        return is(attribute, table.epochColumn());
    }

    boolean isStatus(String attribute) {
        return is(attribute, table.statusColumn());
    }

    public boolean isLease(String attribute) {
        return is(attribute, table.leaseColumn());
    }

    /** Returns the position of an attribute in the key, or -1. */
    int inKey(String attribute) {
        return table.keyColumns().indexOf(columns.getOrDefault(attribute, "?"));
    }

    public String column(String attribute) {
        return namesEntity && entity.isPresent()
                ? attribute
                : columns.getOrDefault(
                        attribute,
                        entity.map(each -> Entities.of(module).column(each.className(), attribute))
                                .orElse(attribute));
    }

    Optional<Attribute> mapped(String attribute) {
        return entity.flatMap(each -> module.fieldSignature(each.className(), attribute))
                .map(field -> Attribute.of(module, field));
    }

    /** Returns what the database has for a constant. A converter may store anything. */
    Optional<String> literal(String attribute, TrackedConstant value) {
        Optional<Attribute> mapped = mapped(attribute);
        if (!value.equals(TrackedConstant.NULL)
                && mapped.flatMap(each -> each.annotation("Convert")).isPresent()) {
            return Optional.empty();
        } else if (value.kind() != TrackedConstant.Kind.ENUM) {
            return value.asSql();
        }
        Optional<String> name = TrackedConstant.ofText(value.name()).asSql();
        // Spring Data JDBC, which tracks no entity, stores the name.
        if (entity.isEmpty() || !entity.get().tracked()) {
            return name;
        }
        return mapped.flatMap(field -> field.annotation("Enumerated")
                .flatMap(stored -> Attribute.constants(stored, "value").contains("STRING")
                        ? name
                        : module.type(field.target())
                                .map(type -> String.valueOf(type.type().fields().stream()
                                        .map(Field::name)
                                        .toList()
                                        .indexOf(value.name())))));
    }

    /** The same for the status, whichever attribute has it. */
    Optional<String> statusLiteral(TrackedConstant value) {
        return literal(
                columns.keySet().stream().filter(this::isStatus).findFirst().orElse(""), value);
    }

    boolean isHeld(String literal) {
        return table.claimedStatuses().stream().anyMatch(literal.replace("'", "")::equalsIgnoreCase);
    }

    /** Returns why no statement can stand for a change of an attribute. */
    public Optional<Gap> refusal(String attribute) {
        if (inKey(attribute) >= 0 || columns.keySet().stream().anyMatch(each -> each.startsWith(attribute + "."))) {
            return Optional.of(GapKind.EMBEDDED_OR_KEY.of(attribute));
        }
        return mapped(attribute)
                .filter(each -> columns.containsKey(attribute)
                        && (!each.isPersistent()
                                || each.annotations().stream().anyMatch(RowMapping::overridesAssignment)))
                .map(any -> GapKind.NOT_UPDATABLE.of(attribute));
    }

    /** Whether JPA may store another value than the one that was assigned, or none. */
    private static boolean overridesAssignment(Annotation mapping) {
        boolean isComputed = mapping.is("Version") || mapping.is("Formula") || mapping.is("Generated");
        boolean isTransformed = mapping.value("write").isPresent();
        boolean mayBeSkipped = mapping.value("updatable")
                .filter(value -> !Trees.isLiteral(value, "true"))
                .isPresent();
        return isComputed || isTransformed || mayBeSkipped;
    }
}
