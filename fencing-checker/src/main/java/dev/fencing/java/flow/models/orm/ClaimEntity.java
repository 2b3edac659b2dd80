package dev.fencing.java.flow.models.orm;

import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sqlrules.parse.AttributeOperands;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An entity that is mapped to a claim table. Its JPQL queries use attributes instead of columns, and enum constants
 * instead of stored statuses.
 */
record ClaimEntity(Entities entities, Entity entity, ClaimTable table) {

    private static final Pattern WORD = Pattern.compile("\\p{javaJavaIdentifierPart}++");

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

    /** Returns the wording that gives a corrected query its attributes and enum constants back. */
    Wording wording() {
        Map<String, String> names =
                new HashMap<>(EntityQueries.wording(table.name(), attributes()).attributes());
        status().filter(each -> each.annotation("Enumerated").isPresent())
                .ifPresent(status -> constants(status)
                        .forEach(each -> names.put(
                                column(table.statusColumn()) + "'" + each + "'", status.target() + "." + each)));
        return Wording.ofEntity(table.name(), names);
    }

    private Optional<Attribute> status() {
        ProgramIndex module = entities.module();
        return module.fieldSignature(entity.className(), entities.attribute(entity, table.statusColumn()))
                .map(field -> Attribute.of(module, field));
    }

    private List<String> constants(Attribute status) {
        return entities.module().signature(status.target()).stream()
                .flatMap(type -> type.type().fields().stream())
                .map(Field::name)
                .toList();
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
     * Replaces each status constant in a query, such as {@code Status.DONE} or HQL's short {@code DONE}, by its stored
     * name or ordinal. If the status attribute has no {@code @Enumerated}, a converter may store any value, so the
     * query is returned unchanged.
     */
    SqlText withStatusLiterals(SqlText query) {
        // Two entities may store one enum in different ways.
        if (WORD.matcher(query.text()).results().noneMatch(word -> word.group().equalsIgnoreCase(entity.name()))) {
            return query;
        }
        return withLiterals(query, true);
    }

    /** Replaces only the constants that are written with their enum, as the hashes in baselines assume. */
    SqlText withQualifiedLiterals(SqlText query) {
        return withLiterals(query, false);
    }

    private SqlText withLiterals(SqlText query, boolean readsShort) {
        ProgramIndex module = entities.module();
        String name = entities.attribute(entity, table.statusColumn());
        return status().flatMap(attribute -> attribute.annotation("Enumerated").map(stored -> {
                    boolean byName = Attribute.constants(stored, "value").contains("STRING");
                    List<String> constants = constants(attribute);
                    Function<String, Optional<String>> literal = constant -> byName
                            ? Optional.of("'" + constant + "'")
                            : Optional.of(constants.indexOf(constant))
                                    .filter(ordinal -> ordinal >= 0
                                            && module.type(attribute.target()).isPresent())
                                    .map(String::valueOf);
                    return (readsShort ? withShortLiterals(query, name, constants, literal) : query)
                            .replace(
                                    Pattern.compile("(?<![\\w.:'])(?:\\w++[.$])*"
                                            + Pattern.quote(Names.simple(attribute.target())) + "\\.(\\w++)"),
                                    match -> literal.apply(match.group(1)));
                }))
                .orElse(query);
    }

    /** A bare name is a constant of the status's enum only beside the status, and if no attribute has that name. */
    private SqlText withShortLiterals(
            SqlText query, String status, List<String> constants, Function<String, Optional<String>> literal) {
        String text = query.text();
        if (constants.stream().noneMatch(text::contains)) {
            return query;
        }
        ProgramIndex module = entities.module();
        Set<Integer> operands = AttributeOperands.of(module.sql().parse(query), EntityQueries.column(status));
        return query.replace(
                WORD,
                match -> Optional.of(match.group())
                        .filter(name -> operands.contains(match.start())
                                && constants.contains(name)
                                && module.fieldSignature(entity.className(), name)
                                        .isEmpty())
                        .flatMap(literal));
    }

    private String column(String column) {
        return column.equals(ClaimTable.NONE) ? column : EntityQueries.column(entities.attribute(entity, column));
    }
}
