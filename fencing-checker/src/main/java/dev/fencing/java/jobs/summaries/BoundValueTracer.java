package dev.fencing.java.jobs.summaries;

import dev.fencing.java.flow.locks.LockedValues;
import dev.fencing.java.flow.locks.Locks;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.Constants;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.SqlText;
import dev.fencing.sqlrules.check.ClaimStatements;
import dev.fencing.sqlrules.parse.BindParameters;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Describes the values of an evaluated method for the proofs about claim tables. */
public final class BoundValueTracer implements LockedValues.Evaluated {

    private final MethodState body;
    private @Nullable LockedValues traced;

    public BoundValueTracer(MethodState body) {
        this.body = body;
    }

    /** Returns the analysis of the method's variables; empty for a member that is not a method with a body. */
    public Optional<LockedValues> traced() {
        if (traced == null) {
            traced = body.place()
                    .member()
                    .filter(Member::hasBody)
                    .map(member -> new LockedValues(CallGraph.of(body.module()), member, Locks.of(body.module()), this))
                    .orElse(null);
        }
        return Optional.ofNullable(traced);
    }

    /** Returns the value of a parameter, which is identified as in {@link dev.fencing.finding.Bindings#boundTo}. */
    public Optional<BoundValue> boundTo(SqlUse use, String name, int ordinal) {
        List<BindParameters> forms = use.parsed(body.module().sql())
                .map(BindParameters::in)
                .distinct()
                .toList();
        // With optional parts, only a name identifies a parameter.
        if (forms.isEmpty() || (forms.size() > 1 && name.isEmpty())) {
            return Optional.empty();
        }
        Optional<Member> declaration = body.place().member().filter(member -> !member.hasBody());
        if (declaration.isPresent()) {
            return PassedConstants.of(body.module()).boundIn(declaration.get(), use, name, ordinal);
        }
        BindParameters all = forms.get(0);
        return use.bound(name, ordinal, all).flatMap(bound -> {
            // An array or list binds several parameters at one position in the source.
            boolean alone = IntStream.range(0, all.count())
                            .filter(other -> use.bound("", other, all)
                                    .filter(each -> each.at().equals(bound.at()))
                                    .isPresent())
                            .count()
                    <= 1;
            Optional<BoundValue> value = traced().filter(any -> bound.exact() && alone)
                    .flatMap(values -> values.argumentAt(bound.at())
                            .map(argument -> PassedConstants.of(body.module())
                                    .addTo(
                                            values.of(argument, use),
                                            new Mention(body.place().member().orElseThrow(), argument),
                                            use)));
            return bound.constant().isEmpty()
                    ? value
                    : Optional.of(value.orElseGet(() -> BoundValue.named("@" + bound.at() + ordinal))
                            .with(bound.constant()));
        });
    }

    @Override
    public List<SqlUse> executedBy(Expression call) {
        return body.executedBy(call).stream()
                .map(MethodState.Execution::use)
                .filter(SqlUse::isRun)
                .distinct()
                .toList();
    }

    @Override
    public BoundValue.Selected resultColumn(List<SqlUse> uses, SqlText text, String label) {
        // Only constants matter, which also keeps queries that depend on each other from being traced in turn.
        return ClaimStatements.resultColumn(
                parse(text),
                label,
                (name, ordinal) -> uses.get(0)
                        .bound(name, ordinal, BindParameters.in(parse(text)))
                        .filter(any -> uses.size() == 1)
                        .filter(bound -> bound.constant().isPresent())
                        .map(bound ->
                                BoundValue.named("@" + bound.at() + ordinal).with(bound.constant())));
    }

    @Override
    public Optional<BoundValue.Constant> constant(Expression value) {
        if (value instanceof Expression.Call call && call.arguments().isEmpty()) {
            return call.receiver().flatMap(receiver -> Constants.converted(body.types(), receiver, call.name()));
        }
        // The evaluator itself knows strings and the other literals.
        return Constants.of(body.types(), value)
                .filter(each -> value instanceof Expression.Value ? each.isNumber() : !each.isText());
    }

    @Override
    public Optional<TypeDeclaration> type(String written) {
        return body.syntax()
                .localType(written)
                .or(() -> body.module().type(body.qualified(written)).map(ProgramIndex.Known::type));
    }

    private ParsedSql parse(SqlText text) {
        return body.module().sql().parse(text);
    }
}
