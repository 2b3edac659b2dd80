package dev.fencing.code.models.orm;

import dev.fencing.code.models.mapping.Attribute;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.Field;
import dev.fencing.sql.SqlText;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.TableName;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An entity that is mapped to a claim table. Its JPQL queries use attributes instead of columns, and enum constants
 * instead of stored statuses.
 */
record ClaimEntity(Entities entities, Entity entity, ClaimTable table) {

    ClaimTable asTable() {
        return new ClaimTable(
                TableName.of(entity.name()),
                column(table.epochColumn()),
                column(table.statusColumn()),
                table.claimedStatuses(),
                column(table.leaseColumn()),
                table.declaredKey().stream().map(this::column).toList(),
                table.holderColumn().map(this::column),
                table.leaseKind(),
                table.hasTicket());
    }

    /** Returns the attributes that are mapped to the claim table's epoch, status, lease, key and holder columns. */
    Stream<String> attributes() {
        return Stream.of(
                        Stream.of(table.epochColumn(), table.statusColumn(), table.leaseColumn()),
                        table.declaredKey().stream(),
                        table.holderColumn().stream())
                .flatMap(each -> each)
                .filter(column -> !column.equals(ClaimTable.NONE))
                .map(column -> entities.attribute(entity, column));
    }

    /**
     * Replaces each status constant in a query, such as {@code Status.DONE}, by its stored name or ordinal. If the
     * status attribute has no {@code @Enumerated}, a converter may store any value, so the query is returned unchanged.
     */
    SqlText withStatusLiterals(SqlText query) {
        ProgramIndex module = entities.module();
        Optional<Attribute> status = module.fieldSignature(
                        entity.className(), entities.attribute(entity, table.statusColumn()))
                .map(field -> Attribute.of(module, field));
        return status.flatMap(attribute -> attribute.annotation("Enumerated").map(stored -> {
                    boolean byName = Attribute.constants(stored, "value").contains("STRING");
                    List<String> constants = module.type(attribute.target()).stream()
                            .flatMap(type -> type.type().fields().stream())
                            .map(Field::name)
                            .toList();
                    return query.replace(
                            Pattern.compile("(?<![\\w.:'])(?:\\w++[.$])*"
                                    + Pattern.quote(Names.simple(attribute.target())) + "\\.(\\w++)"),
                            match -> byName
                                    ? Optional.of("'" + match.group(1) + "'")
                                    : Optional.of(constants.indexOf(match.group(1)))
                                            .filter(ordinal -> ordinal >= 0)
                                            .map(String::valueOf));
                }))
                .orElse(query);
    }

    private String column(String column) {
        return column.equals(ClaimTable.NONE) ? column : EntityQueries.column(entities.attribute(entity, column));
    }
}
