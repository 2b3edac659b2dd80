package dev.fencing.run.survey;

import dev.fencing.finding.JobStep;
import dev.fencing.finding.Rule;
import dev.fencing.input.mybatis.MapperStatement;
import dev.fencing.report.SurveyedJobTable;
import dev.fencing.report.SurveyedJobTable.Verdict;
import dev.fencing.run.check.find.ProgramCheck;
import dev.fencing.run.check.find.ProtocolView;
import dev.fencing.run.check.read.Build;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.check.read.Program;
import dev.fencing.run.config.Progress;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.schema.Column;
import dev.fencing.sql.schema.DataType;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.schema.SchemaChange;
import dev.fencing.sql.schema.Table;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.context.ProtocolCollector;
import dev.fencing.sqlrules.context.ProtocolSteps;
import dev.fencing.sqlrules.context.SeenUpdate;
import dev.fencing.sqlrules.parse.ParsedScript;
import dev.fencing.sqlrules.survey.InferredTable;
import dev.fencing.sqlrules.survey.InferredTable.Role;
import dev.fencing.sqlrules.survey.JobTableSearch;
import dev.fencing.sqlrules.survey.SurveyedStatement;
import dev.fencing.sqlrules.survey.TableKeys;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the job tables of a program, and judges their statements as if they were declared. */
public final class JobTableSurvey {
    /** The other rules need the annotations that the user has yet to write. */
    private static final Set<Rule> FAULTS = Set.of(Rule.UnfencedAcknowledgement, Rule.UnfencedClaim);

    private static final int UUID_LENGTH = 36;
    private static final Pattern SIZED_TEXT = Pattern.compile("[A-Z ]*CHAR[A-Z2 ]*\\((\\d{1,9})\\b.*");
    private static final Pattern LONG_TEXT =
            Pattern.compile("[A-Z]*TEXT\\b.*|VARCHAR|CHARACTER VARYING|N?VARCHAR\\(MAX\\)");

    private final Build build;
    private final Program program;
    private final Declarations declared;
    private final List<LoadedModule> group;
    private final ProtocolView view;
    private final Map<String, SeenUpdate> updates = new LinkedHashMap<>();

    /** The job tables, and the places of the likely claims whose table's name is computed. */
    public record Result(List<SurveyedJobTable> tables, List<String> computed) {}

    private record Fault(String table, String path, int line, Rule rule) {}

    /** Call it before the survey replaces the program's declarations. */
    public JobTableSurvey(Build build, Program program) {
        this.build = build;
        this.program = program;
        this.declared = build.declarations(program);
        this.group = build.inGroup(program.tableGroup());
        this.view = new ProtocolView(program, group);
    }

    /** Adds an update. The check may meet the same one several times. */
    public void add(SeenUpdate update) {
        updates.putIfAbsent(
                update.table()
                        + update.path()
                        + update.start()
                        + update.statement().shown(),
                update);
    }

    /** This can check the program again, so read the results of the first check before. */
    public Result find(List<Schema> schemas, LocalDate today, Progress progress) {
        Map<String, String> queries = group.stream()
                .flatMap(each -> each.inputs().statements().stream())
                .filter(MapperStatement::selects)
                .collect(Collectors.toMap(
                        MapperStatement::method, each -> each.text().text(), (one, other) -> one));
        JobTableSearch.Result found = program.sourceCheck()
                .jobTables(new JobTableSearch(List.copyOf(updates.values()), queries, table -> keys(table, schemas)));
        List<SurveyedJobTable> tables = new ArrayList<>();
        for (ClaimTable table : declared.claims()) {
            Optional<JobTableSearch.Table> seen = found.tables().stream()
                    .filter(each -> table.name().matches(each.inferred().table().name()))
                    .findFirst();
            tables.add(SurveyedJobTable.declared(
                    table,
                    seen.map(each -> workers(each.inferred(), List.of())).orElse(Map.of()),
                    seen.map(JobTableSearch.Table::testCalls).orElse(".worker(() -> …)")));
        }
        List<JobTableSearch.Table> undeclared = found.tables().stream()
                .filter(each -> declared.claim(each.inferred().table().name()).isEmpty())
                .toList();
        // Without a token the check rejects every statement, which says nothing new.
        List<Fault> faults = check(
                undeclared.stream()
                        .map(JobTableSearch.Table::inferred)
                        .filter(each -> each.hasToken() && each.takeover() == InferredTable.Takeover.BY_AGE)
                        .map(InferredTable::table)
                        .toList(),
                today,
                progress);
        for (JobTableSearch.Table each : undeclared) {
            InferredTable table = each.inferred();
            SurveyedJobTable.Token token = token(table, schemas);
            tables.add(new SurveyedJobTable(
                    token == SurveyedJobTable.Token.IN_HOLDER ? withTicketInHolder(table.table()) : table.table(),
                    false,
                    token,
                    table.takeover(),
                    table.isUnsure(),
                    each.claimMethods(),
                    each.counting(),
                    table.steps().stream()
                            .map(step -> judged(table, step, faults))
                            .toList(),
                    workers(table, faults),
                    each.testCalls(),
                    table.doubts()));
        }
        return new Result(
                tables,
                found.computed().stream()
                        .map(SurveyedStatement::source)
                        .map(each -> each.path() + ":" + view.line(each.path(), each.start())
                                + (each.method().isEmpty() ? "" : " in " + each.method()))
                        .distinct()
                        .toList());
    }

    private List<Fault> check(List<ClaimTable> tables, LocalDate today, Progress progress) {
        if (tables.isEmpty()) {
            return List.of();
        }
        build.declare(program, new Declarations(List.of(), tables));
        ProtocolCollector protocols = new ProtocolCollector(build.declarations(program), false);
        List<Fault> faults = new ArrayList<>();
        new ProgramCheck(build, program, today, progress)
                .run(protocols).values().stream()
                        .flatMap(each -> each.result().findings().stream())
                        .filter(each -> FAULTS.contains(each.rule()))
                        .forEach(each -> faults.add(new Fault(
                                each.table().orElse(""),
                                each.path(),
                                view.line(each.path(), each.start()),
                                each.rule())));
        // A second pass would only word what the protocols now know.
        protocols.settle();
        tables.forEach(table -> ProtocolSteps.faults(protocols, table)
                .forEach((at, rule) -> faults.add(new Fault(table.name().toString(), at.path(), at.line(), rule))));
        return faults;
    }

    private SurveyedJobTable.Judged judged(InferredTable table, InferredTable.Step step, List<Fault> faults) {
        SurveyedStatement.Source source = step.statement().source();
        String name = table.table().name().toString();
        int line = view.line(source.path(), source.start());
        Set<Rule> rules = faults.stream()
                .filter(each ->
                        each.path().equals(source.path()) && each.table().equals(name) && each.line() == line)
                .map(Fault::rule)
                .collect(Collectors.toSet());
        return new SurveyedJobTable.Judged(
                new JobStep(
                        name, source.path(), line, source.method(), step.role().actor(), step.from(), step.to()),
                source.text(),
                verdict(step.role(), rules));
    }

    private Map<String, Verdict> workers(InferredTable table, List<Fault> faults) {
        Map<String, Verdict> worst = new HashMap<>();
        for (InferredTable.Step step : table.steps()) {
            if (step.role() == Role.CLAIM || step.role().isOfWorker()) {
                Verdict verdict = judged(table, step, faults).verdict();
                // A queue in memory may hide which worker runs a statement.
                (step.jobs().isEmpty() ? table.workers() : step.jobs())
                        .forEach(job ->
                                worst.merge(job, verdict, (one, other) -> one.compareTo(other) < 0 ? one : other));
            }
        }
        return worst;
    }

    private static Verdict verdict(Role role, Set<Rule> broken) {
        if (broken.contains(Rule.RevivedJob)) {
            return Verdict.REVIVES;
        }
        return switch (role) {
            case STALE -> Verdict.STALE;
            case WITH_NAME -> Verdict.ONLY_NAME;
            case UNPROVED -> Verdict.UNPROVED;
            case REQUEST -> broken.isEmpty() ? Verdict.NONE : Verdict.OF_REQUEST;
            case REAPER -> broken.isEmpty() ? Verdict.NONE : Verdict.OF_REAPER;
            case SCRIPT -> broken.isEmpty() ? Verdict.NONE : Verdict.OF_SCRIPT;
            case OTHER, ENQUEUE -> broken.isEmpty() ? Verdict.NONE : Verdict.OF_OTHER;
            case CLAIM, WITH_TOKEN, WORKER -> broken.isEmpty() ? Verdict.NONE : Verdict.UNPROVED;
        };
    }

    private SurveyedJobTable.Token token(InferredTable inferred, List<Schema> schemas) {
        ClaimTable table = inferred.table();
        if (inferred.hasToken()) {
            return SurveyedJobTable.Token.PRESENT;
        }
        return inferred.holderFitsTicket()
                        && definitions(table.name(), schemas)
                                .flatMap(List::stream)
                                .filter(each -> table.holderColumn().equals(Optional.of(each.name())))
                                .findFirst()
                                .filter(each -> holdsUuid(each.type()))
                                .isPresent()
                ? SurveyedJobTable.Token.IN_HOLDER
                : SurveyedJobTable.Token.IN_NEW_COLUMN;
    }

    private static boolean holdsUuid(DataType type) {
        Matcher sized = SIZED_TEXT.matcher(type.name());
        return sized.matches()
                ? Integer.parseInt(sized.group(1)) >= UUID_LENGTH
                : LONG_TEXT.matcher(type.name()).matches();
    }

    private static ClaimTable withTicketInHolder(ClaimTable table) {
        return new ClaimTable(
                table.name(),
                table.holderColumn().orElseThrow(),
                table.statusColumn(),
                table.claimedStatuses(),
                table.leaseColumn(),
                table.declaredKey(),
                Optional.empty(),
                table.leaseKind(),
                true);
    }

    private TableKeys keys(TableName table, List<Schema> schemas) {
        List<String> primary = definitions(table, schemas)
                .map(columns ->
                        columns.stream().filter(Column::inKey).map(Column::name).toList())
                .filter(key -> !key.isEmpty())
                .findFirst()
                .orElse(List.of());
        List<Tokens> statements = scripts(table)
                .flatMap(each -> each.statements().stream())
                .filter(each -> !each.dataOnly())
                .map(each -> each.tokens())
                .toList();
        return TableKeys.of(table, primary, statements);
    }

    /**
     * Returns the columns of each definition. Many projects create their tables in scripts that no migration tool runs.
     */
    private Stream<List<Column>> definitions(TableName table, List<Schema> schemas) {
        Stream<List<Column>> ofScripts = scripts(table)
                .flatMap(each -> each.schemaSteps().stream())
                .flatMap(step -> step.changes().stream())
                .flatMap(change -> change instanceof SchemaChange.CreateTable create && table.matches(create.table())
                        ? Stream.of(create.columns())
                        : Stream.empty());
        return Stream.concat(
                schemas.stream().flatMap(each -> each.tables(table).stream()).map(Table::columns), ofScripts);
    }

    private Stream<ParsedScript> scripts(TableName table) {
        Pattern named = Pattern.compile(Pattern.quote(table.name()) + "|DROP\\s+INDEX", Pattern.CASE_INSENSITIVE);
        return group.stream()
                .flatMap(module -> module.inputs().sql())
                .filter(each -> named.matcher(each.text().text()).find())
                .map(each -> ParsedScript.of(each, 0));
    }
}
