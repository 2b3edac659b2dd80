package dev.fencing.sqlrules.check;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.JavaPlace;
import dev.fencing.finding.Migration;
import dev.fencing.finding.Notation;
import dev.fencing.finding.Rule;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.schema.SchemaBuilder;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sqlrules.allowance.Allowances;
import dev.fencing.sqlrules.allowance.SharedAllowances;
import dev.fencing.sqlrules.context.ClaimTableEvidence;
import dev.fencing.sqlrules.context.ConfiguredTables;
import dev.fencing.sqlrules.context.DeclaredTable;
import dev.fencing.sqlrules.context.DeclaredTables;
import dev.fencing.sqlrules.context.EpochBindings;
import dev.fencing.sqlrules.context.EpochCounters;
import dev.fencing.sqlrules.context.IndirectWriteFinder;
import dev.fencing.sqlrules.context.ProtectionTimeline;
import dev.fencing.sqlrules.context.ProtocolCollector;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.context.TableResolver;
import dev.fencing.sqlrules.parse.HistoryLoader;
import dev.fencing.sqlrules.parse.ParsedScript;
import dev.fencing.sqlrules.parse.ParsedSql;
import dev.fencing.sqlrules.parse.TableNamePrefilter;
import dev.fencing.sqlrules.result.AllowanceEffects;
import dev.fencing.sqlrules.result.PendingResult;
import dev.fencing.sqlrules.result.ResultFilters;
import dev.fencing.sqlrules.result.ResultMerger;
import dev.fencing.sqlrules.result.ScriptFindings;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks SQL against the declared tables. For each script or SQL string, it finds the fenced tables and claim tables,
 * runs the rules and applies the allowances. Thread-safe, unless {@link #collectsStatements} is true.
 */
public final class SqlRules {

    /** An undo script is expected to remove columns and tables, so these rules do not apply to it. */
    private static final Set<Rule> SCHEMA_RULES = Set.of(
            Rule.EpochColumnChanged,
            Rule.EpochColumnMissing,
            Rule.EpochColumnNullable,
            Rule.EpochCounterReset,
            Rule.RepeatedKey);

    private static final Set<Notation> MYBATIS = Set.of(Notation.MAPPER, Notation.DYNAMIC_MAPPER, Notation.SQL_MAP);

    private final DeclaredTables tables;
    private final LocalDate today;
    private final Schema schema;
    private final EpochCounters counters;
    private final Set<String> relevantNames;
    private final TableNamePrefilter prefilter;
    private final IndirectWriteFinder indirect;

    /** Shared by the statements that do not change the schema, because a timeline copies it. */
    private final ProtectionTimeline unchanged;

    /**
     * What the statements checked so far show about the claim tables, such as whether a lease column holds an expiry
     * time or a heartbeat. Present only while {@link #acrossStatements} runs.
     */
    private final Optional<ClaimTableEvidence> evidence;

    /**
     * The statements of the claim tables. Present while {@link #acrossStatements} runs, or if a caller collects them.
     */
    private final Optional<ProtocolCollector> protocols;

    /** Creates a checker that uses the current date to expire allowances. */
    public SqlRules(Declarations declarations) {
        this(declarations, LocalDate.now(ZoneId.systemDefault()));
    }

    /** Creates a checker that uses {@code today} to expire allowances. */
    public SqlRules(Declarations declarations, LocalDate today) {
        this(
                new DeclaredTables(declarations),
                today,
                Schema.unknown(),
                EpochCounters.DEFAULT,
                IndirectWriteFinder.NONE,
                Optional.empty(),
                Optional.empty());
    }

    private SqlRules(
            DeclaredTables tables,
            LocalDate today,
            Schema schema,
            EpochCounters counters,
            IndirectWriteFinder elsewhere,
            Optional<ClaimTableEvidence> evidence,
            Optional<ProtocolCollector> protocols) {
        this.protocols = protocols;
        this.tables = tables;
        this.today = today;
        this.schema = schema;
        this.evidence = evidence;
        this.counters = counters;
        this.unchanged = ProtectionTimeline.forSchema(tables, schema);
        this.indirect = elsewhere.and(IndirectWriteFinder.in(schema, tables, unchanged.resolver()));
        this.relevantNames = Stream.of(TableResolver.relevantNames(tables, schema), counters.names(), indirect.names())
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
        this.prefilter = TableNamePrefilter.forNames(relevantNames);
    }

    private SqlRules(SqlRules other, Optional<ClaimTableEvidence> evidence, Optional<ProtocolCollector> protocols) {
        this.protocols = protocols;
        this.tables = other.tables;
        this.today = other.today;
        this.schema = other.schema;
        this.evidence = evidence;
        this.counters = other.counters;
        this.relevantNames = other.relevantNames;
        this.prefilter = other.prefilter;
        this.indirect = other.indirect;
        this.unchanged = other.unchanged;
    }

    /**
     * Runs {@code checks} with one shared {@link ClaimTableEvidence}. They run a second time if a later statement
     * changes an earlier result, as when a claim that inserts a constant epoch makes an accepted DELETE an epoch reset.
     * They also run again if the statements of a claim table do not fit together.
     */
    public <T> T acrossStatements(Function<SqlRules, T> checks) {
        if (protocols.isEmpty()) {
            ProtocolCollector own = new ProtocolCollector(tables.declarations(), false);
            SqlRules adding = addingTo(own);
            T result = adding.acrossStatements(checks);
            return own.settle() ? adding.acrossStatements(checks) : result;
        }
        if (evidence.isPresent()) {
            return checks.apply(this);
        }
        ClaimTableEvidence collected = new ClaimTableEvidence();
        SqlRules collecting = new SqlRules(this, Optional.of(collected), protocols);
        T result = checks.apply(collecting);
        return collected.needsSecondPass() ? checks.apply(collecting) : result;
    }

    /** Returns a checker that adds its statements to protocols which the caller settles. */
    public SqlRules addingTo(ProtocolCollector shared) {
        return new SqlRules(this, evidence, Optional.of(shared));
    }

    public Optional<ProtocolCollector> protocols() {
        return protocols;
    }

    /** Whether statements are collected for a protocol or a survey. They must then come from one thread, in order. */
    public boolean collectsStatements() {
        boolean hasClaimTables = !tables.declarations().claims().isEmpty();
        return protocols
                .filter(each -> hasClaimTables || each.watcher().isPresent())
                .isPresent();
    }

    /** Returns a checker of other declarations, such as entities, whose statements belong to the same protocols. */
    public SqlRules declaring(Declarations others) {
        return new SqlRules(new SqlRules(others, today), Optional.empty(), protocols);
    }

    /** Returns a copy that resolves views, synonyms, partitions, renamed tables and column lists with this schema. */
    public SqlRules withSchema(Schema other) {
        return new SqlRules(tables, today, other, counters, IndirectWriteFinder.NONE, evidence, protocols);
    }

    /** Returns a checker that also knows these counters. */
    public SqlRules withCounters(EpochCounters more) {
        EpochCounters all = counters.and(more);
        return all.equals(counters) ? this : new SqlRules(tables, today, schema, all, indirect, evidence, protocols);
    }

    /** Returns a copy that also knows foreign keys and triggers that are not in its schema. */
    public SqlRules knowing(IndirectWriteFinder more) {
        return new SqlRules(tables, today, schema, counters, more, evidence, protocols);
    }

    /** Returns the tables that lead to a fenced one through foreign keys and triggers. */
    public IndirectWriteFinder indirect() {
        return indirect;
    }

    /** Checks a script or a shell command, in which every declared table is protected. */
    public CheckResult script(SqlSource source, SqlOrigin origin) {
        return standalone(source.path(), ParsedSql.ofScript(source), origin, true);
    }

    /** Checks a Java string. Allowance comments in it are ignored, because Java uses an annotation. */
    public CheckResult java(String path, ParsedSql sql, JavaPlace place, Notation notation) {
        return java(path, sql, place, notation, Wording.PLAIN.forAllTables());
    }

    /** Checks a Java string that is not plain SQL, such as a JPQL query, and words the findings accordingly. */
    public CheckResult java(String path, ParsedSql sql, JavaPlace place, Notation notation, Wording.ByTable wordings) {
        if (tables.all().isEmpty()) {
            return CheckResult.empty();
        }
        CheckResult result = standalone(path, sql, new SqlOrigin.Code(place, notation, wordings), false);
        return place.run() && result.isAccepted()
                ? result.and(UnknownTargetRules.unknownVerb(path, sql.text()))
                : result;
    }

    /** Checks a statement from a mapper file, with its Java method if that is available. */
    public CheckResult mapper(String path, ParsedSql sql, Optional<JavaPlace> method, Notation notation) {
        return mapper(path, sql, method, notation, Wording.PLAIN);
    }

    /** Checks a statement from a mapper file, and words the fixes so that they can be pasted into that file. */
    public CheckResult mapper(
            String path, ParsedSql sql, Optional<JavaPlace> method, Notation notation, Wording wording) {
        SqlOrigin origin = method.<SqlOrigin>map(java -> new SqlOrigin.Code(java, notation, wording.forAllTables()))
                .orElseGet(() -> new SqlOrigin.Mapper(notation, wording.forAllTables()));
        return standalone(path, sql, origin, true);
    }

    /** Whether a text may concern a declared table. It is not parsed for that. */
    public boolean mayBeRelevant(ParsedSql sql, Notation notation) {
        return prefilter.mayBeRelevant(sql.text().text(), MYBATIS.contains(notation));
    }

    /**
     * Checks migrations in execution order, and then their undo scripts. The result also lists the old writes.
     *
     * <p>Routines, triggers, rules, cascades and nullability are checked in their final state. An undo script is
     * checked as if it ran directly after its migration.
     *
     * @param leaseTable see {@link ProtectionTimeline#forHistory}
     */
    public CheckResult history(List<Migration> migrations, Optional<TableName> leaseTable) {
        return acrossStatements(checker -> checker.checkHistory(migrations, leaseTable));
    }

    public ProtectionTimeline timeline(List<Migration> migrations, Optional<TableName> leaseTable) {
        return ProtectionTimeline.forHistory(tables, migrations, load(migrations, leaseTable), schema, leaseTable);
    }

    /**
     * Returns, for each migration, the declared tables that may already be protected when it runs (see
     * {@link ProtectionTimeline}).
     */
    public List<Set<TableName>> protectedTables(List<Migration> migrations, Optional<TableName> leaseTable) {
        ProtectionTimeline timeline = timeline(migrations, leaseTable);
        return IntStream.range(0, migrations.size())
                .mapToObj(migration -> tables.all().stream()
                        .filter(table -> timeline.isProtectedDuring(table, migration))
                        .map(DeclaredTable::name)
                        .collect(Collectors.toSet()))
                .toList();
    }

    public Schema schemaAfter(List<Migration> migrations) {
        SchemaBuilder builder = SchemaBuilder.from(schema);
        for (ParsedScript script : HistoryLoader.load(migrations, relevantNames)) {
            script.schemaSteps().forEach(step -> step.changes().forEach(builder::apply));
        }
        return builder.schema();
    }

    private List<ParsedScript> load(List<Migration> migrations, Optional<TableName> leaseTable) {
        Set<String> names = new HashSet<>(relevantNames);
        leaseTable.ifPresent(table -> names.add(table.name()));
        return HistoryLoader.load(migrations, names);
    }

    private CheckResult checkHistory(List<Migration> migrations, Optional<TableName> leaseTable) {
        List<ParsedScript> scripts = load(migrations, leaseTable);
        ProtectionTimeline timeline = ProtectionTimeline.forHistory(tables, migrations, scripts, schema, leaseTable);
        SqlOrigin origin = new SqlOrigin.Migration();
        ScriptChecker checker = scriptChecker(timeline, origin, EpochBindings.unknown());
        List<CheckResult> results = new ArrayList<>();
        results.add(report(scripts, checker.check(scripts), origin, true));
        checker.oldWrites().forEach((table, writes) -> {
            String start =
                    migrations.get(timeline.starts().getOrDefault(table, 0)).name();
            results.add(new CheckResult(
                    List.of(), writes.stream().map(write -> write.old(start)).toList()));
        });
        SqlRules afterwards = withSchema(checker.schema());
        for (int i = 0; i < migrations.size(); i++) {
            int migration = i;
            for (SqlSource undo : migrations.get(i).undoing()) {
                results.add(afterwards.undoScript(
                        undo,
                        table -> timeline.isProtectedAfter(table, migration)
                                || timeline.isProtectedDuring(table, migration)));
            }
        }
        return ResultMerger.all(results);
    }

    private CheckResult undoScript(SqlSource source, Predicate<DeclaredTable> protectedAtStart) {
        if (!prefilter.mayBeRelevant(source.text().text())) {
            return CheckResult.empty();
        }
        ParsedScript script = ParsedScript.of(source, 0);
        ProtectionTimeline timeline = ProtectionTimeline.forUndoScript(tables, script, schema, protectedAtStart);
        CheckResult result = check(script, timeline, SqlOrigin.Script.SQL, EpochBindings.unknown(), true);
        return ResultFilters.filter(result, finding -> !SCHEMA_RULES.contains(finding.rule()));
    }

    private CheckResult standalone(String path, ParsedSql original, SqlOrigin origin, boolean commentsApply) {
        ParsedSql sql = ConfiguredTables.resolve(original, origin.context().configuredTables(), tables.declarations());
        if (!mayBeRelevant(sql, origin.notation())) {
            return CheckResult.empty();
        }
        ParsedScript script = ParsedScript.of(path, sql, 0);
        EpochBindings bindings = EpochBindings.of(sql, origin);

        ProtectionTimeline timeline =
                script.schemaSteps().isEmpty() ? unchanged : ProtectionTimeline.forScript(tables, script, schema);
        CheckResult result = check(script, timeline, origin, bindings, commentsApply);
        return NonJobRules.markAllowed(result, origin.context());
    }

    private CheckResult check(
            ParsedScript script,
            ProtectionTimeline timeline,
            SqlOrigin origin,
            EpochBindings bindings,
            boolean commentsApply) {
        List<ParsedScript> scripts = List.of(script);
        return acrossStatements(checker -> checker.report(
                scripts, checker.scriptChecker(timeline, origin, bindings).check(scripts), origin, commentsApply));
    }

    private ScriptChecker scriptChecker(ProtectionTimeline timeline, SqlOrigin origin, EpochBindings bindings) {
        WriteChecker writes = new WriteChecker(
                tables,
                timeline.resolver(),
                origin,
                bindings,
                evidence.orElseThrow(),
                counters,
                protocols.orElseThrow());
        return new ScriptChecker(tables, timeline, origin, writes, counters, schema, indirect);
    }

    /** Applies each script's allowance comments to its results, and turns the remaining violations into findings. */
    private CheckResult report(
            List<ParsedScript> scripts, List<PendingResult> pending, SqlOrigin origin, boolean commentsApply) {
        Map<ParsedScript, List<PendingResult>> byScript = new LinkedHashMap<>();
        scripts.forEach(script -> byScript.put(script, new ArrayList<>()));
        for (PendingResult result : pending) {
            // The Java analysis knows more about a computed name, and notes what remains unread there.
            result.diagnostic()
                    .filter(any -> commentsApply)
                    .ifPresent(found -> protocols
                            .orElseThrow()
                            .addIfUnread(
                                    found.rule(),
                                    result.table().map(TableName::toString),
                                    result.script().path()));
            byScript.computeIfAbsent(result.script(), script -> new ArrayList<>())
                    .add(result);
        }
        List<SqlSource> sources = new ArrayList<>();
        List<CheckResult> results = new ArrayList<>();
        byScript.forEach((script, own) -> {
            own.sort(Comparator.comparingInt(PendingResult::start));
            AllowanceEffects exemptions = commentsApply
                    ? Allowances.apply(script, own, tables.declarations(), today, origin)
                    : AllowanceEffects.NONE;
            sources.add(script.source());
            results.add(ScriptFindings.of(script, own, exemptions));
        });
        return SharedAllowances.of(sources, results);
    }
}
