package dev.fencing.code.models.orm;

import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.Finding;
import dev.fencing.rule.JavaPlace;
import dev.fencing.rule.JavaPlace.Permission;
import dev.fencing.rule.Notation;
import dev.fencing.rule.WriteContext;
import dev.fencing.rule.WriteSite;
import dev.fencing.rule.check.SqlChecker;
import dev.fencing.rule.parse.ParsedSql;
import dev.fencing.sql.SqlText;
import dev.fencing.table.Declarations;
import dev.fencing.table.FencedTable;
import dev.fencing.table.TableName;
import dev.fencing.table.Wording;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks JPQL and HQL like SQL, treating each entity of a fenced table or claim table as a table. */
public final class EntityQueries {

    /** The keyword of HQL that increments the version. */
    private static final Pattern VERSIONED =
            Pattern.compile("(?<=\\bupdate\\s{1,20})versioned\\s++", Pattern.CASE_INSENSITIVE);

    private static final Pattern KEEPS_ROWS = Pattern.compile("\\s*+(?:update|insert)\\b", Pattern.CASE_INSENSITIVE);

    /**
     * The entities that some kind of statement writes.
     *
     * @param tables by their names, the fenced tables that it then writes
     * @param claims by their names, the claim tables that it then writes
     * @param epochs by their names, the attributes that hold the epoch
     * @param declarations the entities, as tables
     */
    private record Written(
            Map<TableName, FencedTable> tables,
            Map<TableName, ClaimEntity> claims,
            Map<TableName, String> epochs,
            Map<TableName, Wording> wordings,
            Declarations declarations,
            SqlChecker checker) {

        Wording wording(TableName entity) {
            return wordings.getOrDefault(entity, Wording.PLAIN);
        }
    }

    private final Written changed;
    private final Written deleted;

    private EntityQueries(Written changed, Written deleted) {
        this.changed = changed;
        this.deleted = deleted;
    }

    /** A delete also writes the tables of subclasses and collections, whereas an update does not. */
    public static EntityQueries of(Entities entities, Declarations declared, LocalDate today) {
        return new EntityQueries(
                written(entities, Entity::rows, declared, today),
                written(
                        entities,
                        each -> Stream.concat(each.tables().stream(), entities.ofSubclasses(each).stream())
                                .toList(),
                        declared,
                        today));
    }

    private static Written written(
            Entities entities, Function<Entity, List<TableName>> tablesOf, Declarations declared, LocalDate today) {
        Map<TableName, FencedTable> tables = new LinkedHashMap<>();
        Map<TableName, String> epochs = new LinkedHashMap<>();
        Map<TableName, Wording> wordings = new HashMap<>();
        List<FencedTable> asTables = new ArrayList<>();
        for (Entity entity : entities.all()) {
            Optional<FencedTable> table = tablesOf.apply(entity).stream()
                    .flatMap(each -> declared.fenced(each).stream())
                    .findFirst();
            TableName name = TableName.of(entity.name());
            if (table.isPresent() && tables.putIfAbsent(name, table.get()) == null) {
                String epoch = "";
                if (table.get().hasEpochColumn()) {
                    epoch = entities.attribute(entity, table.get().epochColumn());
                    epochs.put(name, epoch);
                }
                Optional<String> sequence =
                        table.get().sequenceColumn().map(column -> entities.attribute(entity, column));
                wordings.put(name, wording(table.get().name(), Stream.concat(Stream.of(epoch), sequence.stream())));
                asTables.add(new FencedTable(
                        name,
                        column(epoch),
                        table.get().comparison(),
                        sequence.map(EntityQueries::column),
                        table.get().repository(),
                        table.get().fence()));
            }
        }
        Map<TableName, ClaimEntity> claims = new LinkedHashMap<>();
        for (Entity entity : entities.all()) {
            TableName name = TableName.of(entity.name());
            entity.rows().stream()
                    .flatMap(each -> declared.claim(each).stream())
                    .filter(any -> !tables.containsKey(name))
                    .forEach(table -> claims.putIfAbsent(name, new ClaimEntity(entities, entity, table)));
        }
        claims.forEach((name, claim) -> wordings.put(name, wording(claim.table().name(), claim.attributes())));
        Declarations declarations = new Declarations(
                asTables, claims.values().stream().map(ClaimEntity::asTable).toList());
        return new Written(tables, claims, epochs, wordings, declarations, new SqlChecker(declarations, today));
    }

    /** Makes messages name the entity's table, and spell its attributes exactly, because JPQL is case-sensitive. */
    private static Wording wording(TableName table, Stream<String> attributes) {
        return Wording.ofEntity(
                table,
                attributes.collect(Collectors.toMap(EntityQueries::column, name -> name, (first, second) -> first)));
    }

    /** Translates the tables in a context to the entities that are mapped to them. */
    public WriteContext inEntities(WriteContext context) {
        if (context.nonJobTables().isEmpty()) {
            return context;
        }
        Map<TableName, String> entities = new HashMap<>();
        deleted.tables()
                .forEach((entity, table) ->
                        context.nonJobReason(table.name()).ifPresent(reason -> entities.put(entity, reason)));
        return new WriteContext(
                context.inFencedTransaction(), context.generated(), entities, List.of(), context.values());
    }

    /** The entities of fenced tables and claim tables, as tables. */
    public Declarations declarations() {
        return deleted.declarations();
    }

    /** Checks a query. The findings name the tables of its entities. */
    public CheckResult check(String path, ParsedSql query, JavaPlace place) {
        Written written = KEEPS_ROWS.matcher(query.text().text()).lookingAt() ? changed : deleted;
        JavaPlace inEntities = new JavaPlace(
                permission(place.permission(), written),
                place.claims(),
                place.moduleHasClaims(),
                place.run(),
                place.bindings(),
                place.method(),
                inEntities(place.context()));
        ParsedSql plain = query.rewrittenAs(plain(query.text(), written));
        CheckResult found = written.checker().java(path, plain, inEntities, Notation.ENTITIES, written::wording);
        return new CheckResult(
                found.findings().stream().map(each -> inTables(each, written)).toList(),
                found.sites().stream().map(each -> inTables(each, written)).toList());
    }

    /**
     * Checks a string that may be SQL or an entity query, and accepts it if it is correct as either.
     *
     * @param asSql what was found in it as SQL
     */
    public CheckResult inEither(String path, ParsedSql query, JavaPlace place, CheckResult asSql) {
        boolean right = asSql.isAccepted() && !asSql.sites().isEmpty();
        if (right || declarations().isEmpty()) {
            return asSql;
        }
        CheckResult asQuery = check(path, query, place);
        boolean isQuery = !asQuery.sites().isEmpty();
        boolean isSql = !asSql.findings().isEmpty();
        return isQuery && (!isSql || asQuery.findings().isEmpty()) ? asQuery : asSql;
    }

    /** Rewrites a query so that an embedded attribute looks like a column. */
    private static SqlText plain(SqlText query, Written written) {
        SqlText plain = query.replace(VERSIONED, "");
        for (String epoch : Stream.concat(
                        written.epochs().values().stream(),
                        written.claims().values().stream().flatMap(ClaimEntity::attributes))
                .distinct()
                .toList()) {
            if (epoch.contains(".")) {
                plain = plain.replace(
                        Pattern.compile("\\b" + epoch.replace(".", "\\s*+\\.\\s*+") + "\\b"), column(epoch));
            }
        }
        for (ClaimEntity claim : written.claims().values()) {
            plain = claim.withStatusLiterals(plain);
        }
        return plain;
    }

    static String column(String attribute) {
        return attribute.replace('.', '_').toLowerCase(Locale.ROOT);
    }

    private static Permission permission(Permission permission, Written written) {
        if (permission instanceof Permission.FencedWrite write
                && !write.tables().isEmpty()) {
            List<TableName> names = written.tables().entrySet().stream()
                    .filter(each -> write.tables().stream()
                            .anyMatch(table -> each.getValue().name().matches(table)))
                    .map(Map.Entry::getKey)
                    .toList();
            return names.isEmpty() ? new Permission.None() : new Permission.FencedWrite(names, write.className());
        }
        return permission;
    }

    private static Finding inTables(Finding finding, Written written) {
        return finding.table()
                .map(entity -> finding.withTable(table(entity, written)))
                .orElse(finding);
    }

    /** Returns the epoch attribute of an entity. */
    public Optional<String> epoch(String entity) {
        return Optional.ofNullable(deleted.epochs().get(TableName.of(entity)));
    }

    private static WriteSite inTables(WriteSite site, Written written) {
        return new WriteSite(
                table(site.table(), written), site.kind(), site.path(), site.start(), site.status(), site.note());
    }

    private static String table(String entity, Written written) {
        return written.wording(TableName.of(entity))
                .mappedTable()
                .map(TableName::toString)
                .orElse(entity);
    }
}
