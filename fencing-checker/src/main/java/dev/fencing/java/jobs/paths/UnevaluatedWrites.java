package dev.fencing.java.jobs.paths;

import dev.fencing.finding.WriteSite;
import dev.fencing.java.flow.models.orm.EntityQueries;
import dev.fencing.java.jobs.entities.EntityChanges;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.entities.SavingCalls;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.libraries.SqlAnnotations;
import dev.fencing.java.libraries.TransactionApis;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.CompiledCode;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.check.UpdateCountRules;
import dev.fencing.sqlrules.classify.Sentences;
import dev.fencing.sqlrules.classify.SqlShapes;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the writes that evaluating the sources does not: those of mapper files, of compiled code, and those that only
 * an annotation declares.
 *
 * @param statements the tables that each statement of a mapper file writes without a claim check, by the statement's id
 * @param mapperSql the texts of those statements
 */
public record UnevaluatedWrites(
        OrmAnalysis orm,
        Map<String, List<TableName>> statements,
        Map<String, List<SqlSource>> mapperSql,
        EntityQueries queries) {

    private record StatementRunners(Set<Member> members) {}

    /** Returns all writes of a member, given those that its evaluation has found. */
    public List<PathWrite> in(Member member, List<PathWrite> evaluated) {
        List<PathWrite> all = new ArrayList<>(evaluated);
        all.addAll(ofMapperFiles(member));
        if (member.isCompiled()) {
            all.addAll(ofBytecode(member));
        }
        // An annotation on the method says that it writes, even if the write itself cannot be seen.
        if (all.isEmpty() && (JobCode.isNonJobWriter(member) || hasUnseenWrite(member))) {
            annotated(member)
                    .forEach(table -> all.add(write(whole(member), table, orm.isRepository(member.className()))));
        }
        return all;
    }

    /**
     * Returns the writes that {@code @FencedWrite} declares for a method whose body shows none, because it wraps an
     * unknown API. {@code written} gives the tables that a member is seen to write itself.
     */
    public List<PathWrite> ofWrapper(Member member, Function<Member, Stream<String>> written) {
        CallGraph graph = orm.graph();
        Optional<List<TableName>> declared = member.method().body().isEmpty()
                        || (member.method().annotations().isEmpty()
                                && member.in().type().supertypes().isEmpty())
                ? Optional.empty()
                : new MemberRoles(graph.module()).fencedWrite(member);
        Set<FencedTable> unseen = new LinkedHashSet<>(declared.isEmpty() ? List.of() : annotated(member));
        Set<Member> seen = new HashSet<>();
        for (Deque<Member> pending = new ArrayDeque<>(List.of(member)); !unseen.isEmpty() && !pending.isEmpty(); ) {
            Member next = pending.pop();
            written.apply(next)
                    .forEach(table ->
                            unseen.removeIf(each -> declared.orElseThrow().isEmpty()
                                    || each.name().toString().equals(table)));
            if (usesOwnFence(next)) {
                return List.of();
            }
            Links.of(graph).from(next).stream()
                    .map(Links.Link::callee)
                    .filter(seen::add)
                    .forEach(pending::add);
        }
        return unseen.stream().map(table -> write(whole(member), table, false)).toList();
    }

    /** Returns the compiled methods for which {@link #in} may find a write, by the constants of their classes. */
    public Stream<Member> compiledCandidates() {
        CompiledCode compiled = orm.graph().compiled();
        List<String> names = Stream.concat(
                        orm.declarations().fenced().stream(), queries.declarations().fenced().stream())
                .map(table -> table.name().name().toLowerCase(Locale.ROOT))
                .toList();
        return Stream.of(
                        compiled.annotated().stream(),
                        orm.users().stream().filter(Member::isCompiled),
                        SavingCalls.inCompiledCode(orm.graph()),
                        compiled.ofRepositories(),
                        compiled.withString(text -> mayWrite(text.toLowerCase(Locale.ROOT), names)),
                        Stream.concat(statements.keySet().stream(), mapperSql.keySet().stream())
                                .flatMap(id -> orm.graph().declared(Names.parent(id), Names.simple(id)).stream())
                                .filter(Member::isCompiled),
                        compiled.calling(
                                name -> !statements.isEmpty() && LibraryTypes.runsMappedStatement("SqlSession", name),
                                LibraryTypes::runsMappedStatement))
                .flatMap(members -> members)
                .distinct();
    }

    private static boolean mayWrite(String text, List<String> tables) {
        return tables.stream().anyMatch(text::contains) && SqlShapes.mayContainWrite(text);
    }

    private List<PathWrite> ofMapperFiles(Member member) {
        if (statements.isEmpty()) {
            return List.of();
        }
        List<PathWrite> found = new ArrayList<>();
        String own = member.className() + "." + member.method().name();
        for (FencedTable table : fenced(statements.getOrDefault(own, List.of()))) {
            PathWrite write = write(whole(member), table, false);
            WriteSite site = new WriteSite(
                    table.name().toString(),
                    "MAPPER",
                    member.in().file().path(),
                    member.method().span().start(),
                    WriteSite.Status.FENCED,
                    "");
            found.add(new PathWrite(write.at(), write.reach(), write.rule(), write.subject(), Optional.of(site))
                    .running(digests(own)));
        }
        if (!member.isCompiled() && !mayRunStatement(member)) {
            return found;
        }
        TypedBody body = orm.graph().body(member);
        for (Expression.Call call : body.syntax().calls()) {
            named(body, call, statements.keySet())
                    .forEach(id -> fenced(statements.getOrDefault(id, List.of()))
                            .forEach(
                                    table -> found.add(write(call, table, false).running(digests(id)))));
        }
        return found;
    }

    /** Returns the mapper methods of a statement, and the calls that may run it by its id. */
    public Stream<Mention> running(String id) {
        CallGraph graph = orm.graph();
        return Stream.concat(
                graph.declared(Names.parent(id), Names.simple(id)).stream().map(each -> new Mention(each, whole(each))),
                graph.calling(name -> LibraryTypes.runsMappedStatement("SqlSession", name))
                        .map(graph::body)
                        .flatMap(body -> body.syntax().calls().stream()
                                .filter(call ->
                                        named(body, call, Set.of(id)).findAny().isPresent())
                                .map(call -> new Mention(body.member(), call))));
    }

    /** Returns those of some statements that a call may run by their id. */
    private Stream<String> named(TypedBody body, Expression.Call call, Set<String> known) {
        if (call.arguments().isEmpty() || !LibraryTypes.runsMappedStatement(body.owner(call), call.name())) {
            return Stream.empty();
        }
        List<String> ids = orm.graph()
                .module()
                .strings(call.arguments().get(0), body.member().in());
        return known.stream().filter(each -> ids.isEmpty() || ids.stream().anyMatch(each::endsWith));
    }

    private List<StatementDigest> digests(String id) {
        return mapperSql.getOrDefault(id, List.of()).stream()
                .map(each -> ParsedSql.ofString(each).digest())
                .toList();
    }

    private boolean mayRunStatement(Member member) {
        return orm.graph()
                .module()
                .shared(
                        StatementRunners.class,
                        "",
                        () -> new StatementRunners(orm.graph()
                                .calling(name -> LibraryTypes.runsMappedStatement("SqlSession", name))
                                .collect(Collectors.toSet())))
                .members()
                .contains(member);
    }

    private List<PathWrite> ofBytecode(Member member) {
        TypedBody body = orm.graph().body(member);
        List<PathWrite> found = new ArrayList<>();
        // Bytecode does not show that the field of an entity's builder holds a new object.
        boolean inEntity = !orm.entities().of(Names.parent(member.className())).isEmpty();
        // Bytecode often loses a type that the source had, so a write of an unknown class counts as a plain one.
        WrittenObjects objects = new WrittenObjects(orm.graph());
        for (EntityChanges.Site site : inEntity ? List.<EntityChanges.Site>of() : orm.changesIn(member)) {
            orm.changed(member, site)
                    .forEach((table, writers) -> found.add(new PathWrite(
                                    site.at(),
                                    new Reach(table, true, true)
                                            .of(objects.changed(member, site, writers)
                                                    .filter(open -> !open.isUnknown())))
                            .through(orm.indirection(member, site, table, writers))));
        }
        for (Expression.Call call : body.syntax().calls()) {
            orm.saved(body, call)
                    .forEach((table, writers) -> found.add(new PathWrite(
                            call,
                            new Reach(table, true, true)
                                    .of(Optional.of(objects.saved(member, call, writers))
                                            .filter(open -> !open.isUnknown()
                                                    && !objects.isOneOf(
                                                            orm.savedType(body, call), open.entities()))))));
        }
        // Other methods may not write a table with an epoch column, which was checked when their module was built.
        if (!member.method().isPrivate()
                && nonJobTables(member).isEmpty()
                && new MemberRoles(orm.graph().module()).fencedWrite(member).isEmpty()) {
            found.removeIf(write -> write.reach().table().hasEpochColumn());
        }
        boolean isRepository = orm.isRepository(member.className());
        Stream.concat(usesOwnFence(member) ? Stream.empty() : strings(body), derived(body))
                .filter(table -> !table.hasEpochColumn() || nonJobTables(member).contains(table))
                .forEach(table -> found.add(write(whole(member), table, isRepository)));
        return found;
    }

    private Stream<FencedTable> strings(TypedBody body) {
        return Trees.find(body.member().method(), Expression.Text.class)
                .map(Expression.Text::text)
                .filter(text -> SqlShapes.mayContainWrite(text.text().toLowerCase(Locale.ROOT)))
                .map(orm.graph().module().sql()::parse)
                .filter(sql -> !Sentences.isSentence(sql))
                .flatMap(sql -> Stream.concat(
                        new UpdateCountRules(orm.declarations()).writtenWithoutCheck(sql).stream(),
                        new UpdateCountRules(queries.declarations())
                                .writtenWithoutCheck(sql).stream()
                                        .flatMap(entity -> queries.written(entity.name(), sql))));
    }

    private Stream<FencedTable> derived(TypedBody body) {
        Member member = body.member();
        return member.method().body().isEmpty()
                        && !holdsSql(member)
                        && LibraryTypes.isDerivedWrite(
                                orm.graph().module().withSupertypes(member.className()),
                                member.method().name(),
                                false)
                ? stored(member).stream()
                : Stream.empty();
    }

    /** Whether a method is abstract, or compiled, and may run SQL that is not among its strings. */
    private boolean hasUnseenWrite(Member member) {
        CallGraph graph = orm.graph();
        if (member.hasBody()) {
            return member.isCompiled()
                    && graph.body(member).syntax().calls().stream()
                            .anyMatch(call -> executesWrite(graph.body(member), call));
        }
        boolean declared = new MemberRoles(graph.module()).fencedWrite(member).isPresent()
                || (!nonJobTables(member).isEmpty()
                        && !QueryResults.isQuery(member.method().name()));
        return declared
                && !holdsSql(member)
                && graph.subtypes(member.className())
                        .flatMap(type -> graph.declared(type, member.method().name()).stream())
                        .noneMatch(Member::hasBody);
    }

    /** Returns the tables of a method's {@code @NonJobWriter}, or else those for which its callers must be checked. */
    private List<FencedTable> annotated(Member member) {
        if (!nonJobTables(member).isEmpty()) {
            return nonJobTables(member);
        }
        return new MemberRoles(orm.graph().module())
                        .fencedWrite(member)
                        .filter(any -> !usesOwnFence(member))
                        .map(named -> !named.isEmpty()
                                ? fenced(named)
                                : stored(member).isEmpty() ? orm.declarations().fenced() : stored(member))
                        .orElse(List.of())
                        .stream()
                        .filter(table -> !table.hasEpochColumn())
                        .toList();
    }

    /** SQL in such a method may run on the connection of a fenced transaction, which bytecode does not show. */
    private boolean usesOwnFence(Member member) {
        return JobCode.of(orm.graph().module()).hasClaim(member)
                || member.method().parameters().stream()
                        .anyMatch(each -> member.method().isPrivate() && TransactionApis.isSession(each.type()));
    }

    private boolean holdsSql(Member member) {
        return member.method().annotations().stream()
                .anyMatch(each -> SqlAnnotations.holding(
                                orm.graph().module().qualified(each.type(), member.in()), false)
                        .isPresent());
    }

    private List<FencedTable> nonJobTables(Member member) {
        return fenced(List.copyOf(
                new MemberRoles(orm.graph().module()).nonJobTables(member).keySet()));
    }

    private List<FencedTable> stored(Member member) {
        return fenced(orm.graph().body(member).stored(StaticType.of(member.className())).stream()
                .flatMap(type -> orm.entities().of(type.name()).stream())
                .flatMap(entity -> entity.tables().stream())
                .toList());
    }

    private List<FencedTable> fenced(List<TableName> tables) {
        return orm.entities().fenced(tables);
    }

    private static PathWrite write(Expression at, FencedTable table, boolean managed) {
        return new PathWrite(at, new Reach(table, true, managed));
    }

    /** Returns a stand-in for a write that has no place of its own in a member. */
    private static Expression whole(Member member) {
        return new Expression.Value(member.method().span(), "");
    }

    private static boolean executesWrite(TypedBody body, Expression.Call call) {
        return body.operations(call).stream()
                .anyMatch(each -> (each instanceof Operation.Runs runs && runs.outcome() != Operation.Outcome.ROWS)
                        || (each instanceof Operation.Executes executes
                                && executes.outcome() != Operation.Outcome.ROWS));
    }
}
