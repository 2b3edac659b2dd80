package dev.fencing.java.claims.transactions.statements;

import dev.fencing.finding.WriteContext;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.statements.ExecutedSql.Bound;
import dev.fencing.java.claims.transactions.statements.ExecutedSql.Sql;
import dev.fencing.java.flow.models.mybatis.MapperInterfaces;
import dev.fencing.java.flow.models.orm.LockedQueries;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.jobs.entities.LateLocks;
import dev.fencing.java.jobs.spring.LibraryImplementations;
import dev.fencing.java.jobs.summaries.PassedConstants;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.Operation.Language;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.BoundValue.Selected;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Target;
import dev.fencing.sqlrules.check.ClaimNames;
import dev.fencing.sqlrules.check.ClaimStatements;
import dev.fencing.sqlrules.check.StatementRole;
import dev.fencing.sqlrules.check.StatementTrait;
import dev.fencing.sqlrules.parse.BindParameters;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the statements of the methods that a library implements, such as those of a repository or mapper.
 *
 * <pre>{@code
 * Optional<Job> findByIdAndEpoch(long id, long epoch);   // a claim check, if it is annotated to lock
 * }</pre>
 *
 * <p>A query counts as a check only if it reaches the database. So one that a mapper's cache may answer, or that
 * Hibernate may lock only after reading, is none.
 */
public final class DeclaredStatements implements LibraryImplementations {

    private record Text(ParsedSql text, SqlUse use) {}

    private final ExecutedSql sql;
    private final DeclaredSql declaredSql;
    private final ProgramIndex module;
    private final CallGraph graph;
    private final Map<Member, List<Sql>> known = new HashMap<>();
    private final Map<Member, Boolean> searches = new HashMap<>();

    DeclaredStatements(ExecutedSql sql, DeclaredSql declaredSql) {
        this.sql = sql;
        this.declaredSql = declaredSql;
        this.module = declaredSql.module();
        this.graph = CallGraph.of(module);
    }

    @Override
    public boolean isDeclaration(Member method) {
        return !method.hasBody()
                && (!of(method).isEmpty() || isRepository(method.className()) || isMapper(method.className()));
    }

    /** Whether such a method takes its connection from Spring, rather than from a handle. */
    public boolean joinsThread(Member method) {
        return isRepository(method.className()) || isMapped(method);
    }

    private boolean isMapped(Member method) {
        return isMapper(method.className())
                || declaredSql
                        .mapperSql()
                        .containsKey(method.className() + "." + method.method().name())
                || annotations(method).anyMatch(StatementApis::isOfMapper);
    }

    @Override
    public boolean isRepository(String type) {
        List<String> types = module.withSupertypes(type);
        return types.stream().anyMatch(StatementApis::isRepository)
                && types.stream().noneMatch(DataSources::isReactive);
    }

    @Override
    public boolean isMapper(String type) {
        return module.signature(type)
                .filter(new MapperInterfaces(module)::isMapper)
                .isPresent();
    }

    /** Returns the statements of a method that a library implements; none if it generates them. */
    public List<Sql> of(Member method) {
        return known.computeIfAbsent(
                method,
                key -> Budget.separately(() -> declared(method)).orElse(List.of(new Sql(StatementRole.UNKNOWN))));
    }

    private List<Sql> declared(Member method) {
        if (annotations(method).anyMatch(StatementApis::callsProcedure)) {
            return List.of(new Sql(StatementRole.UNKNOWN));
        }
        boolean isLocked = LockedQueries.isLocked(method);
        boolean isCached = isUnreliable(method);
        List<Text> texts = new ArrayList<>(texts(method));
        if (texts.isEmpty() && isLocked) {
            LockedQueries.derived(module, method)
                    .ifPresent(query -> texts(declaredSql.bound(method, SqlText.of(query), Language.ENTITIES))
                            .forEach(texts::add));
        }
        return texts.stream()
                .map(each -> {
                    StatementRole written = sql.roleIn(method, each.text(), each.use(), isLocked);
                    StatementRole role = isLocked && each.use().language() == Language.ENTITIES
                            ? new LateLocks(graph).inMethod(written, method)
                            : written;
                    return new Sql(
                            isCached && role.output().hasRows()
                                    ? role.withoutCheck(
                                            Optional.of(
                                                    "may be answered from the mapper's cache, is not declared as a query, or has a text that is not known"))
                                    : role,
                            Operation.Outcome.COUNT,
                            (parameter, call, state) -> each.use()
                                    .bound(parameter.name(), parameter.ordinal(), BindParameters.in(each.text()))
                                    .flatMap(bound -> argument(method, parameter, bound, call)),
                            role.output().hasRows() && isMapped(method),
                            ExecutedSql.epochAt(role, each.use(), each.text()));
                })
                .toList();
    }

    /** Whether a repository derives a query from a method's name that selects jobs by neither a key nor an epoch. */
    public boolean derivesSearch(Member method) {
        if (method.hasBody() || !isRepository(method.className()) || !of(method).isEmpty()) {
            return false;
        }
        return searches.computeIfAbsent(
                method,
                key -> LockedQueries.derived(module, method).stream()
                        .flatMap(query -> texts(declaredSql.bound(method, SqlText.of(query), Language.ENTITIES)))
                        .anyMatch(each -> sql.roleIn(method, each.text(), each.use(), false)
                                .has(StatementTrait.SEARCHES_JOBS)));
    }

    private List<Text> texts(Member method) {
        return declaredSql.uses(module.methods().callee(method)).stream()
                .flatMap(this::texts)
                .toList();
    }

    private Stream<Text> texts(SqlUse use) {
        return declaredSql.texts(use).map(text -> new Text(text, use));
    }

    private boolean isUnreliable(Member method) {
        return !Collections.disjoint(
                        declaredSql.unreliable(),
                        List.of(
                                method.className(),
                                method.className() + "." + method.method().name()))
                || (Names.hasAnnotation(method.in().type().annotations(), StatementApis::cachesQueries)
                        && method.method().annotations().stream()
                                .noneMatch(each ->
                                        Attribute.constants(each, "flushCache").contains("TRUE")));
    }

    /**
     * Returns a column of such a method's query, in the names of the table. The query must have only one text, and
     * always run.
     */
    public Optional<Selected> resultColumn(Member method, String label) {
        List<Text> texts = declaredSql.withDerived(module.methods().callee(method)).stream()
                .flatMap(this::texts)
                .toList();
        if (texts.size() != 1
                || isUnreliable(method)
                || !texts.get(0).text().writes().isEmpty()) {
            return Optional.empty();
        }
        Text query = texts.get(0);
        WriteContext.Values constants =
                (name, ordinal) -> PassedConstants.of(module).constantsIn(method, query.use(), name, ordinal);
        if (query.use().language() != Language.ENTITIES) {
            return Optional.of(ClaimStatements.resultColumn(query.text(), label, constants));
        }
        // In JPQL, the lock is in the annotation, and Hibernate takes it with the read only for a plain query.
        var read = of(method).get(0).role().rowRead().orElse(null);
        if (read == null || read.flaw().isPresent() || !read.returnsWholeRow() || !LockedQueries.isExclusive(method)) {
            return Optional.empty();
        }
        ClaimTable table = sql.declarationOf(read.table());
        SqlText locking =
                LockedQueries.withLock(module, query.text().text(), read.table().name(), table);
        Selected column = ClaimStatements.resultColumn(module.sql().parse(locking), label, constants);
        Selected named = new ClaimNames(read.table(), table).translate(column, module.sql());
        return Optional.of(new Selected(named.query(), label, named.bound()));
    }

    /** Returns a column that a query has read, in the names of such a method's own statement. */
    public Selected inNamesOf(Member method, Selected column) {
        List<TableName> written = texts(method).stream()
                .filter(each -> each.use().language() == Language.ENTITIES)
                .flatMap(each -> each.text().writes().stream())
                .flatMap(write -> Target.tableOf(write).stream())
                .toList();
        return sql.claimEntities().stream()
                .filter(entity -> written.contains(entity.name()))
                .findFirst()
                .map(entity -> new ClaimNames(sql.declarationOf(entity), entity).translate(column, module.sql()))
                .orElse(column);
    }

    /** A parameter of a method, or one property of it. */
    public record Argument(int position, Optional<String> property) {}

    /** Returns what such a method binds to a parameter of its statement. */
    public Optional<Argument> operand(Member method, String name, int ordinal) {
        List<Parameter> parameters = method.method().parameters();
        String[] path = name.replaceFirst("\\($", "").split("\\.", -1);
        return texts(method).stream()
                .findFirst()
                .flatMap(each -> each.use().bound(name, ordinal, BindParameters.in(each.text())))
                .map(bound -> parameters.stream().map(Parameter::span).toList().indexOf(bound.at()))
                .or(() -> isMapped(method) && path.length == 1
                        ? Optional.of(PassedConstants.of(module).onlyList(method))
                        : Optional.empty())
                .filter(position -> position >= 0)
                .flatMap(position -> {
                    String type = module.qualified(parameters.get(position).type(), method.in());
                    // The elements of a list are bound as they are, as in "id IN (:ids)".
                    return Containers.isValue(type)
                                    || (Containers.isContainer(type)
                                            && !Containers.isKeyed(type)
                                            && name.matches("[\\w$]*"))
                            ? Optional.of(new Argument(position, Optional.empty()))
                            : Optional.of(path[path.length - 1])
                                    .filter(property -> path.length <= 2
                                            && module.field(type, property).isPresent()
                                            && (path.length == 1
                                                    || module.field(type, path[0])
                                                            .isEmpty()))
                                    .map(property -> new Argument(position, Optional.of(property)));
                });
    }

    private Optional<Bound> argument(Member method, StatementRole.Bind bind, SqlUse.Bound bound, Invocation call) {
        Span parameter = bound.at();
        List<Span> all =
                method.method().parameters().stream().map(Parameter::span).toList();
        int position = all.indexOf(parameter);
        return position >= 0
                        && position == all.lastIndexOf(parameter)
                        && position < call.arguments().size()
                ? Optional.of(sql.bound(
                        call.arguments().get(position),
                        module.qualified(
                                method.method().parameters().get(position).type(), method.in()),
                        bind,
                        bound))
                : Optional.empty();
    }

    private Stream<String> annotations(Member method) {
        return method.method().annotations().stream().map(each -> module.qualified(each.type(), method.in()));
    }
}
