package dev.fencing.rule;

import dev.fencing.rule.allowance.Allowances;
import dev.fencing.rule.allowance.SharedAllowances;
import dev.fencing.rule.check.ScriptChecker;
import dev.fencing.rule.check.UnknownSql;
import dev.fencing.rule.check.WriteChecker;
import dev.fencing.rule.context.ConfiguredTables;
import dev.fencing.rule.context.DeclaredTable;
import dev.fencing.rule.context.DeclaredTables;
import dev.fencing.rule.context.EpochBindings;
import dev.fencing.rule.context.EpochRestarts;
import dev.fencing.rule.context.HistoryLoader;
import dev.fencing.rule.context.ParsedScript;
import dev.fencing.rule.context.ProtectionTimeline;
import dev.fencing.rule.context.SqlOrigin;
import dev.fencing.rule.context.TableNamePrefilter;
import dev.fencing.rule.result.PendingResult;
import dev.fencing.rule.result.ResultMerger;
import dev.fencing.schema.Schema;
import dev.fencing.schema.SchemaBuilder;
import dev.fencing.schema.SchemaChange;
import dev.fencing.sql.SqlSource;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableName;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Checks SQL against the declared tables, and returns the findings and all write sites.
 *
 * <p>It reads no files and depends on no build tool. Immutable and thread-safe.
 */
public final class FenceChecker {

    /** To take a migration back is to take its columns and tables back. */
    private static final Set<Rule> OF_SCHEMA =
            Set.of(Rule.EpochColumnChanged, Rule.EpochColumnMissing, Rule.EpochColumnNullable);

    private final DeclaredTables guards;
    private final LocalDate today;
    private final Schema known;
    private final TableNamePrefilter relevance;

    /** Present only for the duration of {@link #acrossStatements}. */
    private final Optional<EpochRestarts> restarts;

    /** Creates a checker that uses the current date to expire allowances. */
    public FenceChecker(Declarations declarations) {
        this(declarations, LocalDate.now(ZoneId.systemDefault()));
    }

    /**
     * Creates a checker for these tables.
     *
     * @param today the date used to expire allowances
     */
    public FenceChecker(Declarations declarations, LocalDate today) {
        this(new DeclaredTables(declarations), today, Schema.unknown(), Optional.empty());
    }

    private FenceChecker(DeclaredTables guards, LocalDate today, Schema known, Optional<EpochRestarts> restarts) {
        this.restarts = restarts;
        this.guards = guards;
        this.today = today;
        this.known = known;
        this.relevance = TableNamePrefilter.to(names());
    }

    private FenceChecker(FenceChecker other, EpochRestarts restarts) {
        this.guards = other.guards;
        this.today = other.today;
        this.known = other.known;
        this.relevance = other.relevance;
        this.restarts = Optional.of(restarts);
    }

    /**
     * Runs checks whose statements belong to one program, so that a claim in one text can make a delete in another an
     * {@link Rule#EpochReset}. The checks must use the checker that they are given, and may be run twice.
     */
    public <T> T acrossStatements(Function<FenceChecker, T> checks) {
        if (restarts.isPresent()) {
            return checks.apply(this);
        }
        EpochRestarts seen = new EpochRestarts();
        FenceChecker collecting = new FenceChecker(this, seen);
        T result = checks.apply(collecting);
        return seen.needsSecondPass() ? checks.apply(collecting) : result;
    }

    /**
     * Returns a copy that resolves views, synonyms, partitions, former table names and column lists with this schema.
     *
     * @param schema the result of {@link #schemaAfter}
     */
    public FenceChecker knowing(Schema schema) {
        return new FenceChecker(guards, today, schema, restarts);
    }

    /** Checks a standalone script. It has no migration history, so every write is checked. */
    public CheckResult script(SqlSource source) {
        return always(source, new SqlOrigin.Script(), Bindings.unknown(), true);
    }

    /** Checks SQL that a shell script passes to a database client. Shell variables are not bind parameters. */
    public CheckResult command(SqlSource source) {
        return always(source, new SqlOrigin.Command(), Bindings.unknown(), true);
    }

    /**
     * Checks migrations, given in execution order with repeatable ones last.
     *
     * <p>A table is protected from the end of the migration that adds its epoch column. Routines, triggers, rules,
     * cascades and nullability are checked in their final state. An undo script is checked as if it ran directly after
     * its migration.
     */
    public CheckResult history(List<Migration> migrations) {
        return acrossStatements(checker -> checker.inOrder(migrations));
    }

    private CheckResult inOrder(List<Migration> migrations) {
        List<ParsedScript> units = HistoryLoader.read(migrations, names());
        ProtectionTimeline protection = ProtectionTimeline.since(guards, migrations, units, known);
        WriteChecker judge = new WriteChecker(
                guards, protection, new SqlOrigin.Migration(), EpochBindings.unknown(), restarts.orElseThrow());
        ScriptChecker check = new ScriptChecker(guards, protection, judge, known);
        List<CheckResult> results = new ArrayList<>();
        results.add(allowed(units, check.run(units), true));
        FenceChecker afterwards = knowing(check.schema());
        for (int i = 0; i < migrations.size(); i++) {
            int migration = i;
            migrations
                    .get(i)
                    .undoing()
                    .forEach(undo ->
                            results.add(afterwards.undoing(undo, guard -> protection.holdsAfter(guard, migration))));
        }
        return ResultMerger.all(results);
    }

    /** Returns, for each migration of a history, the declared tables that can be protected when it runs. */
    public List<Set<TableName>> protectedTables(List<Migration> migrations) {
        ProtectionTimeline protection =
                ProtectionTimeline.since(guards, migrations, HistoryLoader.read(migrations, names()), known);
        List<Set<TableName>> tables = new ArrayList<>();
        for (int i = 0; i < migrations.size(); i++) {
            Set<TableName> names = new HashSet<>();
            for (DeclaredTable guard : guards.all()) {
                if (protection.holdsIn(guard, i)) {
                    names.add(guard.name());
                }
            }
            tables.add(names);
        }
        return tables;
    }

    /** Returns the schema after these migrations, for {@link #knowing}. */
    public Schema schemaAfter(List<Migration> migrations) {
        SchemaBuilder fold = SchemaBuilder.from(known);
        for (ParsedScript unit : HistoryLoader.read(migrations, names())) {
            for (ParsedScript.Step step : unit.schemaSteps()) {
                for (SchemaChange change : step.changes()) {
                    fold.apply(change);
                }
            }
        }
        return fold.schema();
    }

    /** Checks SQL from Java source. Allowance comments are ignored, because Java uses an annotation. */
    public CheckResult java(SqlSource source, JavaPlace place) {
        return java(source, place, Notation.SQL);
    }

    /** Checks SQL from Java source in the given notation. */
    public CheckResult java(SqlSource source, JavaPlace place, Notation notation) {
        if (guards.all().isEmpty()) {
            return CheckResult.empty();
        }
        CheckResult result = always(source, new SqlOrigin.Code(place, notation), place.bindings(), false);
        return place.run() && result.isAccepted() && UnknownSql.begins(source)
                ? result.and(UnknownSql.finding(source))
                : result;
    }

    /**
     * Checks a statement from a mapper file.
     *
     * @param method the mapper method, if its source is available. Without it only the SQL is checked, and an INSERT
     *     must still store the epoch.
     */
    public CheckResult mapper(SqlSource source, Optional<JavaPlace> method, Notation notation) {
        SqlOrigin place = method.<SqlOrigin>map(java -> new SqlOrigin.Code(java, notation))
                .orElseGet(() -> new SqlOrigin.Mapper(notation));
        return always(source, place, method.map(JavaPlace::bindings).orElseGet(Bindings::unknown), true);
    }

    private CheckResult always(SqlSource written, SqlOrigin place, Bindings bindings, boolean comments) {
        SqlSource source = new SqlSource(
                written.path(),
                ConfiguredTables.resolve(written.text(), place.context().configuredTables(), guards.declarations()),
                written.dialect());
        if (!relevance.mayMatter(source.text().chars())) {
            return CheckResult.empty();
        }
        ParsedScript unit = ParsedScript.of(source, 0);
        ProtectionTimeline protection = ProtectionTimeline.always(guards, List.of(unit), known);
        return place.context().classify(alone(unit, protection, place, EpochBindings.of(source, bindings), comments));
    }

    /** @param protectedThen which declared tables are protected where the text runs */
    private CheckResult undoing(SqlSource source, Predicate<DeclaredTable> protectedThen) {
        if (!relevance.mayMatter(source.text().chars())) {
            return CheckResult.empty();
        }
        ParsedScript unit = ParsedScript.of(source, 0);
        ProtectionTimeline protection = ProtectionTimeline.undoing(guards, unit, known, protectedThen);
        return alone(unit, protection, new SqlOrigin.Script(), EpochBindings.unknown(), true)
                .without(OF_SCHEMA);
    }

    private CheckResult alone(
            ParsedScript unit,
            ProtectionTimeline protection,
            SqlOrigin place,
            EpochBindings bindings,
            boolean comments) {
        List<ParsedScript> units = List.of(unit);
        return acrossStatements(checker -> {
            WriteChecker judge = new WriteChecker(guards, protection, place, bindings, checker.restarts.orElseThrow());
            return allowed(units, new ScriptChecker(guards, protection, judge, known).run(units), comments);
        });
    }

    /** The names by which a statement can write a declared table. */
    private Set<String> names() {
        Set<String> names = new HashSet<>(guards.names());
        ProtectionTimeline now = ProtectionTimeline.always(guards, List.of(), known);
        for (String name : known.names()) {
            TableName table = TableName.of(name);
            boolean leads = !now.written(table, known).isEmpty()
                    || known.exceedsLimit(table)
                    || known.referringTo(table).stream()
                            .anyMatch(t -> !now.declared(t, known).isEmpty());
            if (leads) {
                names.add(name);
            }
        }
        return names;
    }

    private CheckResult allowed(List<ParsedScript> units, List<PendingResult> drafts, boolean comments) {
        Map<ParsedScript, List<PendingResult>> byUnit = new LinkedHashMap<>();
        units.forEach(unit -> byUnit.put(unit, new ArrayList<>()));
        drafts.forEach(draft ->
                byUnit.computeIfAbsent(draft.unit(), u -> new ArrayList<>()).add(draft));
        List<SqlSource> texts = new ArrayList<>();
        List<CheckResult> results = new ArrayList<>();
        byUnit.forEach((unit, own) -> {
            own.sort(Comparator.comparingInt(PendingResult::start));
            Allowances allowances = new Allowances(unit, guards, today);
            CheckResult result = comments ? allowances.applyTo(own) : allowances.none(own);
            List<Finding> inOrder = result.findings().stream()
                    .sorted(Comparator.comparingInt(Finding::start))
                    .toList();
            texts.add(unit.source());
            results.add(new CheckResult(inOrder, result.sites()));
        });
        return SharedAllowances.of(texts, results);
    }
}
