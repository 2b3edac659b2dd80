package dev.fencing.java.reporting.fixes;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.evaluation.ClaimTypes;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.summaries.BoundValueTracer;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sqlrules.parse.BindParameters;
import dev.fencing.sqlrules.parse.EpochMentions;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lists the values that a method compares with an epoch column, in SQL or in Java, for {@link UnmarkedEpochs}. */
public final class EpochOperands {

    public sealed interface Operand {}

    record InBody(Mention at) implements Operand {}

    /** A parameter of a method that a library implements. */
    record OfMethod(Member method, int position) implements Operand {}

    /** A field that a library reads, as for <code>#{job.epoch}</code>. */
    record OfObject(KnownField field) implements Operand {}

    private final CallGraph graph;
    private final ProgramIndex module;
    private final DeclaredSql declared;
    private final MethodSummaries summaries;
    private final EpochMentions columns;
    private final ClaimTypes types;

    EpochOperands(DeclaredSql declared, MethodSummaries summaries, Stream<String> epochColumns) {
        this.types = new ClaimTypes(declared.module());
        this.module = declared.module();
        this.graph = CallGraph.of(module);
        this.declared = declared;
        this.summaries = summaries;
        this.columns = new EpochMentions(epochColumns);
    }

    List<Operand> in(Member member) {
        Callee callee = module.methods().callee(member);
        if (callee.claims() || member.isCompiled()) {
            return List.of();
        }
        return Budget.separately(() -> {
                    Optional<MethodState> body = summaries.body(callee).filter(any -> member.hasBody());
                    List<Operand> found = new ArrayList<>();
                    for (SqlUse use :
                            body.map(each -> List.copyOf(each.uses())).orElseGet(() -> declared.withDerived(callee))) {
                        declared.texts(use).forEach(text -> addBound(member, body, use, text, found));
                    }
                    addCompared(member, found);
                    return found;
                })
                .map(List::copyOf)
                .orElse(List.of());
    }

    private void addBound(Member member, Optional<MethodState> body, SqlUse use, ParsedSql text, List<Operand> found) {
        List<String> names = BindParameters.names(text);
        for (int ordinal : columns.parameters(text)) {
            String name = names.get(ordinal);
            use.bound(name, ordinal, BindParameters.in(text))
                    .flatMap(bound -> operand(member, body, bound.at(), name))
                    .ifPresent(found::add);
        }
    }

    private Optional<Operand> operand(Member member, Optional<MethodState> state, Span at, String name) {
        TypedBody body = graph.body(member);
        List<Parameter> parameters = member.method().parameters();
        return IntStream.range(0, parameters.size())
                .filter(position -> parameters.get(position).span().equals(at))
                .mapToObj(position ->
                        property(body.typeOf(parameters.get(position)), name).orElse(new OfMethod(member, position)))
                .findFirst()
                .or(() -> state.flatMap(each -> new BoundValueTracer(each).traced())
                        .flatMap(values -> values.argumentAt(at))
                        .flatMap(argument -> expressionAt(member, argument.span()))
                        .map(value -> property(body.type(value.at()), name).orElse(new InBody(value))));
    }

    Optional<Mention> expressionAt(Member member, Span at) {
        return graph.body(member).syntax().expressions().stream()
                .filter(each -> each.span().equals(at))
                .findFirst()
                .map(each -> new Mention(member, each));
    }

    private Optional<Operand> property(StaticType object, String parameter) {
        String last = Names.simple(parameter.replaceAll("[(){}#]", ""));
        return module.field(object.content().name(), Names.property(last)).map(OfObject::new);
    }

    private void addCompared(Member member, List<Operand> found) {
        TypedBody body = graph.body(member);
        for (Expression each : body.syntax().expressions()) {
            List<Expression> sides = List.of();
            if (each instanceof Expression.Operation test
                    && (Set.of("==", "!=").contains(test.operator()) || ordersClaim(body, test))) {
                sides = test.operands();
            } else if (each instanceof Expression.Call call && call.name().equals("equals")) {
                sides = call.arguments().size() == 1
                        ? List.of(body.receiver(call), call.arguments().get(0))
                        : call.arguments();
            }
            List<Expression> others =
                    sides.stream().filter(side -> !isStored(body, side)).toList();
            if (sides.size() == 2 && others.size() == 1) {
                found.add(new InBody(new Mention(member, others.get(0))));
            }
        }
    }

    /** Whether a test such as {@code >=} is meant to compare the claim's epoch, and is no limit on attempts. */
    private boolean ordersClaim(TypedBody body, Expression.Operation test) {
        return Set.of("<", "<=", ">", ">=").contains(test.operator())
                && test.operands().stream()
                        .filter(side -> !isStored(body, side))
                        .anyMatch(side -> types.readsEpoch(body, side)
                                || module.methods()
                                        .callee(body.member())
                                        .epochs()
                                        .contains(graph.parameter(new Mention(body.member(), side))));
    }

    /** Whether a value seems to be the epoch that a query has read. */
    private boolean isStored(TypedBody body, Expression value) {
        return body.syntax().sources().ends(value).stream().anyMatch(end -> {
            Optional<KnownField> field = body.syntax().variable(end).isPresent()
                    ? Optional.empty()
                    : body.types().property(end, body.types().owners(end).stream());
            if (field.isPresent()) {
                Expression row = body.receiver(end);
                return EpochTypes.of(module).isEpochColumn(field.get().field())
                        ? graph.parameter(new Mention(body.member(), row)) < 0
                        : columns.mayBeField(field.get().field().name())
                                && body.syntax().sources().ends(row).stream()
                                        .anyMatch(each -> selectsEpoch(body, each));
            }
            return selectsEpoch(body, end);
        });
    }

    private boolean selectsEpoch(TypedBody body, Expression value) {
        return value instanceof Expression.Call call
                && Stream.concat(
                                Trees.find(call, Expression.Text.class)
                                        .map(text -> module.sql().parse(text.text())),
                                body.targets(call).stream()
                                        .flatMap(target ->
                                                declared.of(module.methods().callee(target)).stream()))
                        .anyMatch(columns::selects);
    }
}
