package dev.fencing.java.flow.models.orm;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.JavaPlace;
import dev.fencing.finding.JavaPlace.Permission;
import dev.fencing.finding.Notation;
import dev.fencing.finding.WriteContext;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.mapping.FencedEntities;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.context.IndirectWriteFinder;
import dev.fencing.sqlrules.parse.ParsedSql;
import dev.fencing.sqlrules.result.ResultFilters;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks JPQL and HQL like SQL, treating each entity of a fenced table or claim table as a table. */
public final class EntityQueries {

    /**
     * Matches VERSIONED in HQL's {@code UPDATE VERSIONED Stock SET …}, which also increments the entity's version. It
     * is removed before parsing, because SQL has no such keyword.
     */
    private static final Pattern VERSIONED =
            Pattern.compile("(?<=\\bupdate\\s{1,20})versioned\\s++", Pattern.CASE_INSENSITIVE);

    private static final Pattern UPDATE_OR_INSERT =
            Pattern.compile("\\s*+(?:update|insert)\\b", Pattern.CASE_INSENSITIVE);

    /**
     * Describes entities as if they were tables, so that the SQL rules can check a query. Each map is keyed by entity
     * name.
     *
     * @param tables the fenced table that a query on the entity writes
     * @param claims the claim table that a query on the entity writes
     * @param epochs the attribute that holds the entity's epoch
     * @param wordings how messages name the entity's table and attributes
     * @param declarations the entities, declared as fenced tables and claim tables
     * @param checker the checker for {@code declarations}
     */
    private record EntityTables(
            Map<TableName, FencedTable> tables,
            Map<TableName, ClaimEntity> claims,
            Map<TableName, String> epochs,
            Map<TableName, Wording> wordings,
            Declarations declarations,
            SqlRules checker) {

        Wording wording(TableName entity) {
            return wordings.getOrDefault(entity, Wording.PLAIN);
        }
    }

    private final EntityTables forUpdates;
    private final EntityTables forDeletes;

    /**
     * An entity stands for one table at a time, so a delete is checked again for its second table, its third, and so
     * on.
     */
    private final List<EntityTables> forFurtherTables;

    /** Checks the queries on entities whose tables lead to a fenced one through foreign keys and triggers. */
    private final Optional<SqlRules> ofParents;

    private EntityQueries(EntityTables forUpdates, List<EntityTables> forDeletes, Optional<SqlRules> ofParents) {
        this.ofParents = ofParents;
        this.forUpdates = forUpdates;
        this.forDeletes = forDeletes.get(0);
        this.forFurtherTables = forDeletes.subList(1, forDeletes.size());
    }

    /**
     * Creates a checker for queries on these entities. A JPQL DELETE also writes the tables of an entity's subclasses
     * and collections, whereas an UPDATE does not, so each has its own list of tables.
     */
    public static EntityQueries of(
            Entities entities, Declarations declared, IndirectWriteFinder indirect, SqlRules sql, LocalDate today) {
        IndirectWriteFinder parents = indirect.calling(table -> entities.all().stream()
                .filter(entity ->
                        entity.tables().stream().anyMatch(each -> each.name().equals(table)))
                .map(entity -> TableName.of(entity.name()).name()));
        FencedEntities fenced = new FencedEntities(entities.module(), declared);
        IdentityHashMap<Entity, List<FencedTable>> cache = new IdentityHashMap<>();
        Function<Entity, List<FencedTable>> deleted = entity -> cache.computeIfAbsent(
                entity, key -> fenced.ofBulkDelete(key).stream().distinct().toList());
        int most = entities.all().stream().map(deleted).mapToInt(List::size).reduce(1, Math::max);
        return new EntityQueries(
                entityTables(entities, each -> fenced.fenced(each.rows()), declared, sql),
                IntStream.range(0, most)
                        .mapToObj(rank -> entityTables(
                                entities,
                                each -> deleted.apply(each).stream().skip(rank).toList(),
                                rank == 0 ? declared : Declarations.none(),
                                sql))
                        .toList(),
                parents.isEmpty() ? Optional.empty() : Optional.of(new SqlRules(declared, today).knowing(parents)));
    }

    private static EntityTables entityTables(
            Entities entities, Function<Entity, List<FencedTable>> tablesOf, Declarations declared, SqlRules sql) {
        Map<TableName, FencedTable> tables = new LinkedHashMap<>();
        Map<TableName, String> epochs = new LinkedHashMap<>();
        Map<TableName, Wording> wordings = new HashMap<>();
        List<FencedTable> asTables = new ArrayList<>();
        for (Entity entity : entities.all()) {
            Optional<FencedTable> table = tablesOf.apply(entity).stream().findFirst();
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
        claims.forEach((name, claim) -> wordings.put(name, claim.wording()));
        Declarations declarations = new Declarations(
                asTables, claims.values().stream().map(ClaimEntity::asTable).toList());
        return new EntityTables(tables, claims, epochs, wordings, declarations, sql.declaring(declarations));
    }

    /**
     * Returns the wording for findings about an entity. It keeps the letter case of the attributes, because JPQL is
     * case-sensitive.
     */
    static Wording wording(TableName table, Stream<String> attributes) {
        return Wording.ofEntity(
                table,
                attributes.collect(Collectors.toMap(EntityQueries::column, name -> name, (first, second) -> first)));
    }

    /**
     * Returns a copy of the context in which the tables that a {@code @NonJobWriter} may write are replaced by their
     * entities.
     */
    public WriteContext inEntities(WriteContext context) {
        return inEntities(context, forDeletes);
    }

    private static WriteContext inEntities(WriteContext context, EntityTables mapping) {
        if (context.nonJobTables().isEmpty()) {
            return context;
        }
        Map<TableName, String> entities = new HashMap<>();
        mapping.tables()
                .forEach((entity, table) ->
                        context.nonJobReason(table.name()).ifPresent(reason -> entities.put(entity, reason)));
        mapping.claims()
                .forEach((entity, claim) ->
                        context.nonJobReason(claim.table().name()).ifPresent(reason -> entities.put(entity, reason)));
        return new WriteContext(
                context.inFencedTransaction(), context.generated(), entities, List.of(), context.values());
    }

    /**
     * Returns the entities that are mapped to fenced tables and claim tables, declared as if they were those tables.
     */
    public Declarations declarations() {
        return forDeletes.declarations();
    }

    /** Returns the fenced table to which the entity of this name is mapped. */
    public Optional<FencedTable> table(TableName entity) {
        return Optional.ofNullable(forDeletes.tables().get(entity));
    }

    /** Returns the claim table to which the entity of this name is mapped. */
    public Optional<TableName> claimTable(TableName entity) {
        return Optional.ofNullable(forDeletes.claims().get(entity))
                .map(each -> each.table().name());
    }

    /** Returns the fenced tables that a statement on the entity of this name writes. */
    public Stream<FencedTable> written(TableName entity, ParsedSql query) {
        Stream<EntityTables> further =
                UPDATE_OR_INSERT.matcher(query.text().text()).lookingAt() ? Stream.empty() : forFurtherTables.stream();
        return Stream.concat(Stream.of(forDeletes), further)
                .flatMap(each -> Stream.ofNullable(each.tables().get(entity)));
    }

    /** Returns an update as the rules see it, with the stored value for each enum constant of a status. */
    public ParsedSql withLiterals(ParsedSql update) {
        return update.rewrittenAs(plain(update.text(), forUpdates));
    }

    /** Checks a JPQL or HQL query. Its findings name the table that an entity is mapped to, not the entity. */
    public CheckResult check(String path, ParsedSql query, JavaPlace place) {
        boolean isUpdate = UPDATE_OR_INSERT.matcher(query.text().text()).lookingAt();
        EntityTables first = isUpdate ? forUpdates : forDeletes;
        SqlText rewritten = plain(query.text(), first);
        // Baselines know a query with its short enum literals as they are written.
        SqlText stored =
                first.claims().isEmpty() ? rewritten : plain(query.text(), first, ClaimEntity::withQualifiedLiterals);
        ParsedSql plain = query.rewrittenAs(rewritten, stored);
        CheckResult found = check(path, plain, place, first);
        for (EntityTables further : isUpdate || found.sites().isEmpty() ? List.<EntityTables>of() : forFurtherTables) {
            found = found.and(ResultFilters.filter(
                    check(path, plain, place, further), each -> each.table().isPresent()));
        }
        return ResultFilters.map(found.and(indirect(path, plain, place)), each -> withStoredDigest(each, plain));
    }

    private static Finding withStoredDigest(Finding finding, ParsedSql plain) {
        return finding.identity()
                .statement()
                .filter(digest -> digest.equals(plain.digest()))
                .map(digest -> {
                    StatementDigest stored = plain.storedDigest();
                    return finding.about(new StatementDigest(
                            stored.hash(), digest.complete(), stored.text(), digest.holes(), digest.whole()));
                })
                .orElse(finding);
    }

    private static CheckResult check(String path, ParsedSql plain, JavaPlace place, EntityTables mapping) {
        JavaPlace inEntities = new JavaPlace(
                permission(place.permission(), mapping),
                place.claims(),
                place.moduleHasClaims(),
                place.run(),
                place.bindings(),
                place.method(),
                inEntities(place.context(), mapping));

        CheckResult found = mapping.checker().java(path, plain, inEntities, Notation.ENTITIES, mapping::wording);
        return ResultFilters.map(found, each -> withTableName(each, mapping), each -> withTableName(each, mapping));
    }

    private CheckResult indirect(String path, ParsedSql query, JavaPlace place) {
        CheckResult all = ofParents
                .map(checker -> checker.java(path, query, place, Notation.ENTITIES))
                .orElse(CheckResult.empty());
        return ResultFilters.filter(
                all,
                each -> each.evidence().indirection().isPresent(),
                each -> each.indirection().isPresent());
    }

    /**
     * Checks a string that may be SQL or an entity query, and accepts it if it is correct as either.
     *
     * @param asSql the result of checking the string as SQL
     */
    public CheckResult inEither(String path, ParsedSql query, JavaPlace place, CheckResult asSql) {
        boolean isCorrectSql = asSql.isAccepted() && !asSql.sites().isEmpty();
        if (isCorrectSql || (declarations().isEmpty() && ofParents.isEmpty())) {
            return asSql;
        }
        CheckResult asQuery = check(path, query, place);
        boolean isQuery = !asQuery.sites().isEmpty();
        boolean isSql = !asSql.findings().isEmpty();
        return isQuery && (!isSql || asQuery.findings().isEmpty()) ? asQuery : asSql;
    }

    /**
     * Rewrites the parts of a query that are not SQL. The embedded attribute {@code audit.writerEpoch} becomes the
     * column {@code audit_writerepoch}, and a status constant such as {@code Status.DONE} becomes its stored value.
     */
    private static SqlText plain(SqlText query, EntityTables mapping) {
        return plain(query, mapping, ClaimEntity::withStatusLiterals);
    }

    private static SqlText plain(
            SqlText query, EntityTables mapping, BiFunction<ClaimEntity, SqlText, SqlText> withLiterals) {
        // The pattern is slow, and every string of unknown language comes here.
        SqlText plain = hasVersioned(query.text()) ? query.replace(VERSIONED, "") : query;
        for (String epoch : Stream.concat(
                        mapping.epochs().values().stream(),
                        mapping.claims().values().stream().flatMap(ClaimEntity::attributes))
                .distinct()
                .toList()) {
            if (epoch.contains(".")) {
                plain = plain.replace(
                        Pattern.compile("\\b" + epoch.replace(".", "\\s*+\\.\\s*+") + "\\b"), column(epoch));
            }
        }
        for (ClaimEntity claim : mapping.claims().values()) {
            plain = withLiterals.apply(claim, plain);
        }
        return plain;
    }

    private static boolean hasVersioned(String query) {
        return "vV".chars().anyMatch(first -> {
            int at = query.indexOf(first);
            while (at >= 0 && !query.regionMatches(true, at, "versioned", 0, "versioned".length())) {
                at = query.indexOf(first, at + 1);
            }
            return at >= 0;
        });
    }

    /** Returns the column name that stands for an attribute while its query is checked as SQL. */
    static String column(String attribute) {
        return attribute.replace('.', '_').toLowerCase(Locale.ROOT);
    }

    /** Replaces the tables that a {@code @FencedWrite} names by the entities that are mapped to them. */
    private static Permission permission(Permission permission, EntityTables mapping) {
        if (permission instanceof Permission.FencedWrite write
                && !write.tables().isEmpty()) {
            List<TableName> names = mapping.tables().entrySet().stream()
                    .filter(each -> write.tables().stream()
                            .anyMatch(table -> each.getValue().name().matches(table)))
                    .map(Map.Entry::getKey)
                    .toList();
            return names.isEmpty() ? new Permission.None() : new Permission.FencedWrite(names, write.className());
        }
        return permission;
    }

    private static Finding withTableName(Finding finding, EntityTables mapping) {
        return finding.table()
                .map(entity -> finding.withTable(table(entity, mapping)))
                .orElse(finding);
    }

    /** Returns the epoch attribute of an entity. */
    public Optional<String> epoch(String entity) {
        return Optional.ofNullable(forDeletes.epochs().get(TableName.of(entity)));
    }

    private static WriteSite withTableName(WriteSite site, EntityTables mapping) {
        return new WriteSite(
                        table(site.table(), mapping),
                        site.kind(),
                        site.path(),
                        site.start(),
                        site.status(),
                        site.note())
                .passing(site.passesGuards())
                .coveredBy(site.cover())
                .having(site.effect());
    }

    private static String table(String entity, EntityTables mapping) {
        return mapping.wording(TableName.of(entity))
                .mappedTable()
                .map(TableName::toString)
                .orElse(entity);
    }
}
