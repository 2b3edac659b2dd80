package dev.fencing.java.survey;

import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.libraries.EntityLocking;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.MemberPositions;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.survey.CallOrder.Site;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.context.SeenUpdate;
import dev.fencing.sqlrules.parse.ParsedSql;
import dev.fencing.sqlrules.parse.TableReads;
import dev.fencing.sqlrules.survey.ColumnTest;
import dev.fencing.sqlrules.survey.JobTableInference;
import dev.fencing.sqlrules.survey.JobTableSearch;
import dev.fencing.sqlrules.survey.SqlColumns;
import dev.fencing.sqlrules.survey.StoredValue;
import dev.fencing.sqlrules.survey.SurveyedStatement;
import dev.fencing.sqlrules.survey.TableStatements;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the writes, changed entities and queries of each table, and asks which tables hold jobs. */
final class JobTables {
    private static final Pattern QUERY =
            Pattern.compile("(?is)\\s*+(?:<script>\\s*+)?(?:select|from|with)\\b.*\\bwhere\\b.*");
    private static final Pattern FROM = Pattern.compile("(?i)\\bfrom\\s++(?:[\\w\"`]++\\.)*+[\"`]?(\\w++)");

    private static final Pattern TAG =
            Pattern.compile("</?(?:script|if|foreach|choose|when|otherwise|trim)\\b[^>]*+>|<!\\[CDATA\\[|]]>");

    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final CallOrder order;
    private final SourceNames names;
    private final Map<String, List<SurveyedStatement>> statements = new TreeMap<>();
    private final Map<String, List<SurveyedStatement>> computed = new TreeMap<>();
    private final Map<String, TableName> qualified = new HashMap<>();
    private final Map<String, Map<String, String>> columns = new HashMap<>();
    private final Map<String, String> tablesOfEntities = new HashMap<>();
    private final Map<String, List<Member>> byFile;
    private final Map<String, List<Member>> byName;
    private final Set<Member> writing = new HashSet<>();

    JobTables(OrmAnalysis orm, CallOrder order) {
        this.orm = orm;
        this.graph = orm.graph();
        this.order = order;
        this.names = new SourceNames(graph.module());
        this.byFile = graph.members()
                .collect(Collectors.groupingBy(each -> each.in().file().path()));
        this.byName = graph.members()
                .collect(Collectors.groupingBy(each ->
                        Names.simple(each.className()) + "." + each.method().name()));
        List.copyOf(Entities.of(graph.module()).all())
                .forEach(entity -> tablesOfEntities.put(entity.name(), table(entity)));
    }

    JobTableSearch.Result find(JobTableSearch search) {

        search.writes().forEach(this::addWrite);
        graph.module().files().forEach(file -> addFile(file, search.mapperSql()));
        List<SurveyedStatement> unnamed = computed.values().stream()
                .flatMap(each -> JobTableInference.claimsAmong(each).stream())
                .filter(each -> !each.source().path().isEmpty())
                .toList();
        for (SurveyedStatement claim : unnamed) {
            List<List<SurveyedStatement>> fitting = statements.values().stream()
                    .filter(each -> JobTableInference.fits(claim, each))
                    .toList();
            if (fitting.size() == 1) {
                fitting.get(0).add(claim);
            }
        }
        ClaimingMethods claims = new ClaimingMethods(graph, order);
        List<JobTableSearch.Table> found = new ArrayList<>();
        statements.forEach((table, own) -> {
            TableName name = qualified.getOrDefault(table, TableName.of(table));
            JobTableInference.of(
                            name,
                            new TableStatements(own, order),
                            () -> names.keys(table, search.keys().apply(name)))
                    .ifPresent(each -> found.add(new JobTableSearch.Table(
                            each, claims.of(each), claims.counting(each), new TakeoverCalls(order).of(each))));
        });
        return new JobTableSearch.Result(found, unnamed);
    }

    /**
     * Returns the queries that choose jobs of a declared table by their age. It reads only the files that name the
     * lease.
     */
    List<SurveyedStatement> reaping(ClaimTable table) {
        Pattern lease =
                Pattern.compile(Pattern.quote(table.leaseColumn()).replace("_", "\\E_?\\Q"), Pattern.CASE_INSENSITIVE);
        graph.module().files().stream()
                .filter(file -> table.hasLease() && lease.matcher(file.text()).find())
                .flatMap(file -> graph.members(file).stream())
                .forEach(member -> {
                    if (member.hasBody()) {
                        addQueries(member);
                    } else {
                        addDeclaredQuery(member, Map.of());
                    }
                });
        return statements.getOrDefault(table.name().name(), List.of()).stream()
                .filter(each -> each.isQuery() && each.testsAge(table.leaseColumn()))
                .toList();
    }

    private void addWrite(SeenUpdate update) {
        List<Site> sites = sites(update);
        Optional<Site> first = sites.stream().findFirst();
        String table = update.table().map(TableName::name).orElse("");
        // The SQL that stands for a wrapper has only the conditions that can prove a fence.
        List<ColumnTest> built = first.stream()
                .flatMap(site -> new BuiltConditions(graph)
                        .in(site.member()).stream()
                                .filter(step -> table(step.entity()).equals(table) && isPartOf(site, step.span())))
                .map(BuiltConditions.Step::test)
                .toList();
        SurveyedStatement statement = new SqlColumns(
                        update,
                        columns(table),
                        first.map(site -> new JavaValues(graph)
                                        .parameters(site.member(), site.span().start()))
                                .orElse((name, position) -> StoredValue.UNKNOWN))
                .write(
                        update,
                        first.map(site -> site.member().sourceName()).orElse(""),
                        Stream.concat(built.stream(), first.stream().flatMap(site -> timesComparedBefore(site, update)))
                                .toList());
        if (update.table().isEmpty()) {
            computed.computeIfAbsent(update.path(), key -> new ArrayList<>()).add(statement);
            order.add(statement, sites);
        } else if (!update.isGenerated() || statement.tested().findAny().isPresent()) {
            update.table().filter(name -> name.schema().isPresent()).ifPresent(name -> qualified.put(table, name));
            first.filter(any -> !built.isEmpty()).ifPresent(site -> writing.add(site.member()));
            add(table, statement, sites);
        }
    }

    /** Java may test the lease of a row that plain SQL has read: {@code lock.validUntil().isAfter(now)}. */
    private Stream<ColumnTest> timesComparedBefore(Site write, SeenUpdate update) {
        return graph.body(write.member()).syntax().calls().stream()
                .filter(call -> EntityStatements.ordersTimes(call)
                        && call.span().end() < write.span().start())
                .flatMap(call -> Trees.expressionsIn(call).stream())
                .map(each -> Names.snakeCase(
                        each instanceof Expression.Call getter ? Names.property(getter.name()) : Trees.nameOf(each)))
                .filter(column -> !update.onlyInserts()
                        && update.assignments().stream()
                                .anyMatch(each -> each.column().equals(column)))
                .map(column -> new ColumnTest(column, ColumnTest.Kind.ORDERED));
    }

    private boolean isPartOf(Site write, Span step) {
        BodySyntax syntax = graph.body(write.member()).syntax();
        return syntax.calls().stream()
                .filter(call -> call.span().contains(write.span()))
                .flatMap(syntax::ingredients)
                .anyMatch(each -> each.span().equals(step));
    }

    private List<Site> sites(SeenUpdate update) {
        Span at = new Span(update.start(), update.start());
        return update.method()
                .map(name -> byName.getOrDefault(name, List.of()).stream())
                .orElseGet(() ->
                        new MemberPositions(membersIn(update.path())).around(at).limit(1))
                .flatMap(member -> uses(member, at).stream())
                .toList();
    }

    List<Member> membersIn(String path) {
        return byFile.getOrDefault(path, List.of());
    }

    /** The SQL in a constant runs where the constant is used. */
    List<Site> uses(Member member, Span at) {
        // A use of an enum constant runs none of its methods.
        return member.field()
                .filter(any -> !member.in().isEnum())
                .map(field -> new Usages(graph.module())
                        .accesses(new KnownField(member.in(), field))
                        .map(use -> new Site(use.member(), use.at().span()))
                        .toList())
                .orElse(List.of(new Site(member, at)));
    }

    private void addFile(SourceFile file, Map<String, String> mapperSql) {
        boolean namesEntity = !Entities.of(graph.module()).namedIn(file).isEmpty()
                || file.text().contains("querydsl");
        boolean hasSql = file.text().toLowerCase(Locale.ROOT).contains("where");
        for (Member member : graph.members(file)) {
            if (!member.hasBody()) {
                addDeclaredQuery(member, mapperSql);
                continue;
            }
            if (hasSql) {
                addQueries(member);
            }
            if (namesEntity || orm.users().contains(member)) {
                new EntityStatements(graph)
                        .in(member).stream()
                                .filter(each -> !writing.contains(member))
                                .forEach(each -> add(
                                        table(each.entity()),
                                        each.statement(),
                                        List.of(new Site(member, each.span()))));
                new BuiltConditions(graph)
                        .in(member).stream()
                                .collect(Collectors.groupingBy(step -> table(step.entity())))
                                .forEach((table, steps) -> addQuery(
                                        table,
                                        member,
                                        steps.get(0).span(),
                                        false,
                                        steps.stream()
                                                .map(BuiltConditions.Step::test)
                                                .toList()));
            }
        }
    }

    private void addDeclaredQuery(Member member, Map<String, String> mapperSql) {
        Span at = member.method().span();
        List<String> texts = Stream.concat(
                        Stream.ofNullable(mapperSql.get(
                                member.className() + "." + member.method().name())),
                        member.method().annotations().stream()
                                .map(each -> String.join(" ", graph.module().strings(each, "value", member.in()))))
                .filter(text -> text.contains(" "))
                .toList();
        texts.forEach(text -> addQuery(member, at, text));
        if (texts.isEmpty() && orm.isRepository(member.className())) {
            graph.body(member)
                    .stored(StaticType.of(member.className()))
                    .flatMap(type -> Entities.of(graph.module()).of(type.name()))
                    .ifPresent(entity -> {
                        List<ColumnTest> tests = new BuiltConditions(graph).derived(member, entity);
                        if (ManagedEntities.deletes(member.method().name())) {
                            add(
                                    table(entity),
                                    new SurveyedStatement(
                                            SurveyedStatement.Kind.DELETE, source(member, at), Map.of(), tests),
                                    uses(member, at));
                        } else {
                            addQuery(table(entity), member, at, false, tests);
                        }
                    });
        }
    }

    private void addQueries(Member member) {
        int end = -1;
        for (Expression each : graph.body(member).syntax().expressions()) {
            if (each.span().start() >= end
                    && (each instanceof Expression.Text || each instanceof Expression.Concatenation)) {
                end = each.span().end();
                List<Expression> parts = each instanceof Expression.Concatenation sum ? sum.parts() : List.of(each);
                addQuery(
                        member,
                        each.span(),
                        parts.stream()
                                .map(part -> part instanceof Expression.Text text
                                        ? text.text().text()
                                        : Trees.nameOf(part).isEmpty()
                                                ? " "
                                                : String.join(
                                                        " ", graph.module().strings(part, member.in())))
                                .collect(Collectors.joining()));
            }
        }
    }

    private void addQuery(Member member, Span at, String text) {
        Matcher from = FROM.matcher(text);
        if (QUERY.matcher(text).matches() && from.find()) {
            String table =
                    tablesOfEntities.getOrDefault(from.group(1), from.group(1).toLowerCase(Locale.ROOT));
            ParsedSql sql = graph.module()
                    .sql()
                    .parse(SqlText.of(TAG.matcher(text)
                            .replaceAll(" ")
                            .replace("&lt;", "<")
                            .replace("&gt;", ">")));
            if (sql.writes().isEmpty()) {
                addQuery(
                        table,
                        member,
                        at,
                        TableReads.locksRows(sql),
                        new SqlColumns(sql, columns(table), new JavaValues(graph).parameters(member, at.start()))
                                .tests());
            }
        }
    }

    private void addQuery(String table, Member member, Span at, boolean locks, List<ColumnTest> tests) {
        boolean hasLockMode = member.method().annotations().stream()
                .flatMap(each -> Attribute.constants(each, "value").stream())
                .anyMatch(EntityLocking::locksRows);
        if (!tests.isEmpty()) {
            add(
                    table,
                    new SurveyedStatement(
                            locks || hasLockMode ? SurveyedStatement.Kind.LOCKING_QUERY : SurveyedStatement.Kind.QUERY,
                            source(member, at),
                            Map.of(),
                            tests),
                    uses(member, at));
        }
    }

    private static SurveyedStatement.Source source(Member member, Span at) {
        return new SurveyedStatement.Source(
                member.in().file().path(),
                at.start(),
                member.sourceName(),
                member.method().name());
    }

    private void add(String table, SurveyedStatement statement, List<Site> sites) {
        statements.computeIfAbsent(table, key -> new ArrayList<>()).add(statement);
        order.add(statement, sites);
    }

    private UnaryOperator<String> columns(String table) {
        Map<String, String> known = columns.computeIfAbsent(table, names::columns);
        return name -> known.getOrDefault(name, name);
    }

    /** Of an entity's possible tables, the survey has declared the likely one. */
    private String table(Entity entity) {
        TableName table = entity.rows().stream()
                .filter(each -> orm.declarations().fenced(each).isPresent()
                        || orm.declarations().claim(each).isPresent())
                .findFirst()
                .orElse(TableName.of(Names.snakeCase(entity.name())));
        table.schema().ifPresent(any -> qualified.putIfAbsent(table.name(), table));
        return table.name();
    }
}
