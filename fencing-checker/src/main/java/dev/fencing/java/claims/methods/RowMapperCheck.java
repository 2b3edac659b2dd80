package dev.fencing.java.claims.methods;

import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.claims.steps.ClaimSteps;
import dev.fencing.java.claims.transactions.model.KeyFields;
import dev.fencing.java.flow.evaluation.EpochObjects;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FieldStores;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.types.FreshValues;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.proof.claim.ResultLabels;
import dev.fencing.sql.tables.ClaimTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reports a claim whose row mapper fills the epoch from another column.
 *
 * <pre>{@code
 * jdbc.query(CLAIM, (row, n) -> new Job(row.getLong("id"), row.getLong("attempts")));
 * }</pre>
 *
 * <p>That value may equal the successor's epoch. The mapper may be a lambda, a method, a constant or a class. This
 * check looks for a known mistake, so a computed label or an unread statement gives no finding.
 */
record RowMapperCheck(MethodState body, DeclaredSql declared, ClaimSteps steps, MethodSummaries summaries) {

    /** A statement that returns rows of a claim table, and the call that executes it. */
    private record Query(Mention call, List<ResultLabels> texts) {}

    void check() {
        for (Query query : queries()) {
            for (Mention read : Stream.concat(epochsMappedFrom(query.call()).stream(), returnedFrom(query))
                    .toList()) {
                Optional<String> label = label(read);
                if (label.isPresent() && query.texts().stream().allMatch(text -> text.isOtherColumn(label.get()))) {
                    report(read, query.texts().get(0).table());
                    return;
                }
            }
        }
    }

    private void report(Mention read, ClaimTable table) {
        Span at = read.member().equals(body.types().member())
                ? read.at().span()
                : steps.of(body).claims().get(0).call().span();
        boolean isReported = body.problems().stream().anyMatch(each -> each.rule() == Rule.EpochNotFromClaim);
        if (!isReported) {
            body.passed().removeIf(each -> each.at().equals(at));
            body.report(
                    Rule.EpochNotFromClaim,
                    at,
                    "This claim takes its epoch from "
                            + read.member().in().file().written(read.at().span()) + ", which is not the column "
                            + table.epochColumn() + ".",
                    "Let the statement return " + table.epochColumn() + ", and read the epoch from that column.");
        }
    }

    /** Returns the claim's statements and the queries after it, also those in helpers. */
    private List<Query> queries() {
        List<ClaimSteps.Claim> claims = steps.of(body).claims();
        if (claims.isEmpty()) {
            return List.of();
        }
        ClaimTable table = claims.get(0).keys().table();
        List<Query> queries = new ArrayList<>();
        Worklist<MethodState> pending = Worklist.of(List.of(body));
        for (MethodState method : pending) {
            int claimed = steps.of(method).claims().stream()
                    .mapToInt(each -> each.call().span().end())
                    .min()
                    .orElse(0);
            for (Expression call : method.callsInOrder()) {
                if (call.span().end() >= claimed) {
                    ClaimSteps.callee(method, call)
                            .filter(callee -> !callee.claims() && !callee.isVoid())
                            .map(summaries::bodies)
                            .ifPresent(all -> all.forEach(pending::add));
                    List<ResultLabels> texts = method.executedBy(call).stream()
                            .flatMap(each -> declared.texts(each.use()))
                            .map(text -> new ResultLabels(text.tokens(), table))
                            .filter(ResultLabels::returnsJobs)
                            .toList();
                    if (!texts.isEmpty()) {
                        queries.add(new Query(new Mention(method.types().member(), call), texts));
                    }
                }
            }
        }
        return queries;
    }

    /**
     * Returns what a claim method gives as a bare epoch. One whose statement returns only the key may mean that key.
     */
    private Stream<Mention> returnedFrom(Query query) {
        Member claim = body.types().member();
        if (!body.module().methods().callee(claim).givesEpoch()
                || !query.call().member().equals(claim)
                || query.texts().stream().anyMatch(text -> text.table().hasTicket() || text.hasOnlyKey())) {
            return Stream.empty();
        }
        BodySyntax syntax = body.syntax();
        return syntax.results(claim.method()).stream()
                .flatMap(result -> syntax.sources().ends(result).stream())
                .filter(end -> isRowOf(syntax, end, query.call().at()))
                .flatMap(end -> Stream.concat(
                        Stream.of(end),
                        syntax.asCall(query.call().at()).arguments().stream()
                                .flatMap(mapper -> syntax.results(mapper).stream())))
                .map(each -> new Mention(claim, each));
    }

    /** Returns the values that the code which gets the rows of a query stores as an epoch. */
    private List<Mention> epochsMappedFrom(Mention query) {
        List<Mention> epochs = new ArrayList<>();
        Worklist<Mention> pending = Worklist.byIdentity(query, Mention::at);
        for (Mention code : pending) {
            Budget.spend(10);
            TypedBody typed = graph().body(code.member());
            // A mapper's own queries have their own labels.
            if (code.equals(query)
                    || !(code.at() instanceof Expression.Call call)
                    || typed.operations(call).stream().noneMatch(Operation.Runs.class::isInstance)) {
                epochsIn(typed, code.at())
                        .flatMap(each -> typed.syntax().sources().ends(each).stream())
                        .forEach(end -> epochs.add(new Mention(code.member(), end)));
                (code.equals(query) ? readersOf(typed, query.at()) : runBy(typed, code)).forEach(pending::add);
            }
        }
        return epochs;
    }

    /** Returns the arguments of a query's chain of calls, and the expressions that use its result set. */
    private static Stream<Mention> readersOf(TypedBody typed, Expression query) {
        BodySyntax syntax = typed.syntax();
        Expression.Call call = syntax.asCall(query);
        Stream<Expression> mappers =
                Stream.concat(Stream.of(call), syntax.laterSteps(call)).flatMap(step -> step.arguments().stream());
        Stream<Expression> users = syntax.expressions().stream()
                .filter(each -> each instanceof Expression.Call
                        || each instanceof Expression.New
                        || each instanceof Expression.Assignment)
                .filter(each -> Trees.children(each).stream()
                        .anyMatch(child -> child instanceof Expression operand && isRowOf(syntax, operand, query)));
        return Stream.concat(mappers, users).map(each -> new Mention(typed.member(), each));
    }

    private static boolean isRowOf(BodySyntax syntax, Expression operand, Expression query) {
        return syntax.chain(operand).anyMatch(each -> each.span().equals(query.span()));
    }

    /** Returns the expressions in a callback, in the constant or class that supplies it, and in a callee. */
    private Stream<Mention> runBy(TypedBody typed, Mention code) {
        Expression at = code.at();
        if (at instanceof Expression.Lambda
                || (at instanceof Expression.New made && made.body().isPresent())) {
            return Trees.find(at, Expression.class).map(each -> new Mention(code.member(), each));
        } else if (at instanceof Expression.Assignment assignment) {
            return Stream.of(new Mention(code.member(), assignment.value()));
        }
        String type = typed.type(at).name();
        List<Member> methods = new ArrayList<>();
        if (body.module().hasSupertype(type, StatementApis::isRowMapper)) {
            body.module().hierarchyOf(type).flatMap(Known::methods).forEach(methods::add);
        }
        if (Trees.isCall(at)) {
            typed.targetsWithBody(typed.syntax().asCall(at)).stream()
                    .filter(each -> !sendsSql(each))
                    .forEach(methods::add);
        } else if (!Containers.isValue(type)
                && new EpochObjects(body.module()).epochFields(type).isEmpty()) {
            typed.types().field(at).map(Member::of).ifPresent(methods::add);
            if (typed.syntax().initialValue(at).isPresent()) {
                return new Usages(body.module()).definitions(code);
            }
        }
        return methods.stream()
                .flatMap(method ->
                        graph().body(method).syntax().expressions().stream().map(each -> new Mention(method, each)));
    }

    private boolean sendsSql(Member method) {
        TypedBody typed = graph().body(method);
        return typed.syntax().calls().stream()
                .flatMap(call -> typed.operations(call).stream())
                .anyMatch(StatementApis::sends);
    }

    /** Returns the operands that a constructor, a builder, a setter or an assignment stores as an epoch. */
    private Stream<Expression> epochsIn(TypedBody typed, Expression code) {
        List<Expression> epochs = new ArrayList<>();
        EpochObjects objects = new EpochObjects(body.module());
        Expression access = Trees.changedBy(code).orElse(code);
        Optional<String> built = typed.types().builtBy(typed.receiver(access));
        String type = built.orElseGet(() -> typed.type(code instanceof Expression.New ? code : typed.receiver(access))
                .name());
        List<String> fields = objects.epochFields(type);
        if (code instanceof Expression.New made) {
            KeyFields.filledBy(graph(), typed, typed.syntax().asCall(made), type)
                    .forEach((position, field) -> {
                        if (fields.contains(field.field().name())) {
                            epochs.add(made.arguments().get(position));
                        }
                    });
        } else if (code instanceof Expression.Call call) {
            typed.types()
                    .callees()
                    .of(call)
                    .ifPresent(callee ->
                            callee.epochs().forEach(position -> epochs.addAll(typed.operands(call, position, false))));
            if (built.isPresent() && fields.contains(Names.property(call.name()))) {
                epochs.addAll(call.arguments());
            }
        }
        for (String field : fields) {
            FieldStores.of(graph(), body.module().fieldSignature(type, field).orElseThrow())
                    .at(typed, code)
                    .forEach(store -> store.source().ifPresent(epochs::add));
        }
        return epochs.stream();
    }

    /** Returns the label or position in {@code row.getLong("attempts")}. */
    private Optional<String> label(Mention read) {
        if (!(read.at() instanceof Expression.Call call)
                || !graph().body(read.member()).targets(call).isEmpty()) {
            return Optional.empty();
        }
        Optional<Expression> converted =
                FreshValues.converted(graph().body(read.member()).types(), call);
        if (converted.isPresent() || call.arguments().isEmpty()) {
            return converted
                    .or(call::receiver)
                    .flatMap(inner -> label(
                            new Mention(read.member(), inner instanceof Expression.Cast cast ? cast.value() : inner)));
        }
        Expression first = call.arguments().get(0);
        if (first instanceof Expression.Value position) {
            return QueryResults.readsColumn(call.name()) ? Optional.of(position.asWritten()) : Optional.empty();
        }
        List<String> labels = QueryResults.readsColumn(call.name()) || QueryResults.picksColumn(call.name())
                ? body.module().strings(first, read.member().in())
                : List.of();
        return labels.size() == 1 ? Optional.of(labels.get(0).toLowerCase(Locale.ROOT)) : Optional.empty();
    }

    private CallGraph graph() {
        return CallGraph.of(body.module());
    }
}
