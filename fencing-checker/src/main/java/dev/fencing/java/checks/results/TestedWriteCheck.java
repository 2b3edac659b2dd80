package dev.fencing.java.checks.results;

import dev.fencing.finding.FixKind;
import dev.fencing.finding.Rule;
import dev.fencing.java.flow.models.orm.EntityQueries;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.results.IgnoredResultAnalysis;
import dev.fencing.java.flow.results.RejectionFact;
import dev.fencing.java.flow.results.RejectionSummary;
import dev.fencing.java.flow.state.CallSite;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.summaries.BodyCalls;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Target;
import dev.fencing.sqlrules.parse.KeyLists;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reports {@code WorkAfterRejection} and {@code PartlyRejectedWrite}: the code tests the result of a fenced write, but
 * the test does not stop a stale worker.
 */
public final class TestedWriteCheck {

    /** How a write to a table with an epoch column selects its rows. */
    private enum Selection {
        KEY_LIST,
        OTHER
    }

    private final Declarations declarations;
    private final Declarations entities;
    private final DeclaredSql declared;
    private final MethodSummaries summaries;
    private final Fixpoint<Callee, Selection> selections = new Fixpoint<>(this::selectionsIn);
    private final Predicate<Callee> writers;

    public TestedWriteCheck(
            ProgramIndex module,
            Declarations declarations,
            EntityQueries queries,
            Map<String, List<SqlSource>> mapperSql,
            MethodSummaries summaries) {
        this.declared = new DeclaredSql(module, mapperSql);
        this.declarations = declarations;
        this.entities = queries.declarations();
        this.summaries = summaries;
        this.writers = summaries.reaching(this::writesItself);
    }

    IgnoredResultAnalysis analyse(MethodState body, Statement code, BodyCalls calls) {
        return IgnoredResultAnalysis.of(code, calls, summaries.deletedRowsIn(body));
    }

    List<Problem> check(MethodState body, IgnoredResultAnalysis analysis, BodyCalls calls) {
        List<Problem> problems = new ArrayList<>();
        for (IgnoredResultAnalysis.Tested tested : analysis.tested()) {
            Expression write = tested.write();
            // A refused claim or acknowledgement has its own rules, and may be followed by other work.
            if (!calls.hasEffect(write)) {
                continue;
            }
            if (tested.awaited()) {
                problems.add(retried(write));
            } else {
                tested.following().stream()
                        .distinct()
                        .sorted(Comparator.comparingInt(call -> call.span().end()))
                        .filter(call -> calls.summary(call).equals(RejectionSummary.NONE) && writes(body, call))
                        .findFirst()
                        .ifPresent(next -> problems.add(continued(write, next)));
            }
            if (calls.summary(write).result().equals(Optional.of(RejectionFact.ZERO_ROWS))
                    && selections(body, write).collect(Collectors.toSet()).equals(Set.of(Selection.KEY_LIST))
                    && !passesOneKey(body, write)
                    && !analysis.noticesShortCount(write)) {
                problems.add(partlyRejected(write));
            }
        }
        return problems;
    }

    /** For a list such as {@code Set.of(sku)}, a comparison with 0 is complete. */
    private static boolean passesOneKey(MethodState state, Expression write) {
        return passesOnlyListsOfOne(state, write)
                || Trees.find(write, Expression.Call.class).anyMatch(call -> wrapsOneElement(state.typed(), call));
    }

    private static boolean passesOnlyListsOfOne(MethodState state, Expression write) {
        TypedBody body = state.typed();
        List<Expression> arguments = write instanceof Expression.Call call ? call.arguments() : List.of();
        Optional<Callee> callee = state.site(write).flatMap(CallSite::callee);
        List<Expression> inputs = IntStream.range(0, arguments.size())
                .filter(position ->
                        callee.stream().noneMatch(each -> each.epochs().contains(position)))
                .mapToObj(position -> body.syntax().inlined(arguments.get(position)))
                .toList();
        List<Expression> others =
                inputs.stream().filter(each -> !isListOfOne(body, each)).toList();
        // Two further values could be the keys, and so could the contents of any other object.
        return others.size() < inputs.size()
                && others.size() <= 1
                && others.stream()
                        .allMatch(each -> Containers.isValue(body.type(each).name()));
    }

    /** Such a call may be anywhere in the write, as in {@code sql(text).param("skus", List.of(sku)).update()}. */
    private static boolean wrapsOneElement(TypedBody body, Expression.Call call) {
        if (!Callbacks.wraps(call.name()) || call.arguments().size() != 1) {
            return false;
        }
        StaticType element = body.type(call.arguments().getFirst());
        return Containers.isContainer(body.owner(call)) && (isOneElement(element) || element.guessed());
    }

    /** An array gives the list all of its elements, so the argument must be known to be none. */
    private static boolean isListOfOne(TypedBody body, Expression value) {
        if (!(value instanceof Expression.Call call) || call.arguments().size() != 1) {
            return false;
        }
        String owner = Names.simple(body.owner(call));
        StaticType element = body.type(call.arguments().getFirst());
        return Containers.listsOneElement(owner, call.name())
                || (Containers.listsElements(owner, call.name(), true) && element.isKnown() && isOneElement(element));
    }

    /** A {@code byte[]} is a binary key, and varargs do not spread it. */
    private static boolean isOneElement(StaticType type) {
        return !type.isContainer() || type.name().equals("byte[]");
    }

    private static Problem retried(Expression write) {
        return new Problem(
                Rule.WorkAfterRejection,
                write.span(),
                "This write is repeated with the same epoch, which a row that has rejected it once never accepts.",
                "Return or throw if no row was written. A retry needs a new claim, and must read its inputs again.");
    }

    private static Problem continued(Expression write, Expression next) {
        return new Problem(
                        Rule.WorkAfterRejection,
                        write.span(),
                        "After this write changed no row, the worker still writes with " + Trees.methodOf(next)
                                + "(), although it may have lost its claim.",
                        "Return or throw if no row was written.")
                .fixedBy(FixKind.STOP_JOB);
    }

    private static Problem partlyRejected(Expression write) {
        return new Problem(
                Rule.PartlyRejectedWrite,
                write.span(),
                "The count of this write to a list of keys is compared only with 0, so one written row hides the"
                        + " rejected ones.",
                "Compare the count with the number of rows that you expect, and roll back if it differs.");
    }

    private Stream<Selection> selections(MethodState body, Expression call) {
        return body.executedBy(call).isEmpty()
                ? body.site(call).filter(summaries::sharesClaim).flatMap(CallSite::callee).stream()
                        .flatMap(callee -> selections.get(callee).stream())
                : selection(executed(body, call));
    }

    private Set<Selection> selectionsIn(Callee callee) {
        return Stream.concat(
                        selection(declared.of(callee)),
                        summaries.bodies(callee).stream()
                                .flatMap(
                                        body -> body.calls().keySet().stream().flatMap(call -> selections(body, call))))
                .collect(Collectors.toSet());
    }

    /** The texts of one statement may differ in their conditions, so one with a list decides. */
    private Stream<Selection> selection(List<ParsedSql> texts) {
        if (targets(texts)
                .noneMatch(table -> declarations.fenced(table).isPresent()
                        || entities.fenced(table).isPresent())) {
            return Stream.empty();
        }
        boolean listed = texts.stream().anyMatch(sql -> KeyLists.in(sql, declarations) || KeyLists.in(sql, entities));
        return Stream.of(listed ? Selection.KEY_LIST : Selection.OTHER);
    }

    /** Whether a call writes to the database, other than to give up its claim. */
    private boolean writes(MethodState body, Expression call) {
        return writesDirectly(body, call)
                || body.site(call)
                        .flatMap(CallSite::callee)
                        .filter(callee -> !summaries.isJob(callee))
                        .filter(writers)
                        .isPresent();
    }

    private boolean writesItself(Callee callee) {
        return writesData(declared.of(callee))
                || summaries.bodies(callee).stream()
                        .anyMatch(body -> body.calls().keySet().stream().anyMatch(call -> writesDirectly(body, call)));
    }

    private boolean writesDirectly(MethodState body, Expression call) {
        return writesData(executed(body, call))
                || body.site(call)
                        .filter(site -> site.is(Operation.WritesOwn.class) || site.is(Operation.WritesEntity.class))
                        .isPresent();
    }

    private boolean writesData(List<ParsedSql> texts) {
        return targets(texts)
                .anyMatch(table -> declarations.claim(table).isEmpty()
                        && entities.claim(table).isEmpty());
    }

    private static Stream<TableName> targets(List<ParsedSql> texts) {
        return texts.stream().flatMap(sql -> sql.writes().stream()).flatMap(write -> Target.tableOf(write).stream());
    }

    private List<ParsedSql> executed(MethodState body, Expression call) {
        return body.executedBy(call).stream()
                .flatMap(each -> declared.texts(each.use()))
                .toList();
    }
}
