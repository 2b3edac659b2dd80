package dev.fencing.code.dataflow;

import dev.fencing.code.library.Libraries;
import dev.fencing.code.library.Operation;
import dev.fencing.code.models.mybatis.MapperInterfaces;
import dev.fencing.code.resolve.EpochTypes;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.types.DatabaseCallers;
import dev.fencing.code.types.Repositories;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.SqlUse;
import dev.fencing.code.value.Value;
import dev.fencing.proof.claim.EpochQuery;
import dev.fencing.rule.Provenance;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Recognises the calls by which a library reads objects from the database, or copies one with another epoch. */
record Finders(MethodState body) {

    /** Whether a library implements a method by a query. One that is given the epoch can return no other. */
    boolean isQuery(Expression.Call call, Callee callee) {
        ProgramIndex module = body.module();
        return callee.epochs().isEmpty()
                && (isRepository(call)
                        || EpochTypes.of(module).isMapperMethod(callee.owner(), callee.name())
                        || module.methods().signature(callee).stream()
                                .anyMatch(member -> new MapperInterfaces(module).isMapper(member.in())
                                        || new DatabaseCallers(module).hasSql(member)));
    }

    /**
     * Whether a call of a library returns rows that it has mapped. A row mapper in the source decides by its own
     * result, because it may put the claim's epoch into each object.
     */
    boolean readsRows(Expression.Call call, Function<Expression, Value> values) {
        List<MethodState.Execution> queries = body.executedBy(call).stream()
                .filter(each -> each.outcome() == Operation.Outcome.ROWS)
                .toList();
        List<Expression> arguments = Trees.chain(call).stream()
                .flatMap(each -> each.arguments().stream())
                .toList();
        EpochObjects objects = new EpochObjects(body.module());
        boolean mapsClass = arguments.stream()
                .flatMap(each -> Trees.expressionsIn(each).stream())
                .anyMatch(each ->
                        each instanceof Expression.ClassLiteral type && objects.carries(body.qualified(type.type())));
        if (queries.stream()
                .filter(each -> !readsAnyEpoch(each.use()))
                .flatMap(each -> each.use().allBound(body.module().sql()))
                .anyMatch(each -> each.source() instanceof Provenance.Claim)) {
            return false;
        } else if (arguments.stream().anyMatch(Trees::isFunction) && !mapsClass) {
            return !queries.isEmpty()
                    && arguments.stream()
                            .anyMatch(each -> values.apply(each).isForeign()
                                    || objects.foreign(values.apply(each)).isPresent());
        }
        return !queries.isEmpty()
                ? arguments.stream().map(values).noneMatch(Value::isBeanWithClaim)
                : !body.callees().hasSource(call)
                        && (mapsClass
                                ? body.callees()
                                        .owner(call)
                                        .filter(Libraries.ALL::accessesDatabase)
                                        .isPresent()
                                : isRepository(call));
    }

    /** Returns the result of a wither that Lombok generates for the epoch. */
    Optional<Value> replacedEpoch(Expression.Call call, List<Value> arguments) {
        String type = body.callees().receiverType(call);
        if (arguments.size() != 1
                || !call.name().startsWith("with")
                || body.callees().hasSource(call)
                || !EpochFields.of(body.module()).holdsEpoch(type, Names.property(call.name()))) {
            return Optional.empty();
        }
        return Optional.of(EpochObjects.asForeign(arguments.get(0).origin(""), type)
                .<Value>map(Value.Plain::new)
                .orElseGet(Value::unknown));
    }

    /** A query such as {@code WHERE lease_epoch >= ?} is given the claim's epoch, and still returns others. */
    private boolean readsAnyEpoch(SqlUse use) {
        return EpochTypes.of(body.module()).tables().stream()
                .anyMatch(table -> use.parsed(body.module().sql())
                        .flatMap(sql -> EpochQuery.of(sql.tokens(), table).stream())
                        .anyMatch(query ->
                                !query.labels().isEmpty() && !query.equalities().containsKey(table.epochColumn())));
    }

    boolean isRepository(Expression.Call call) {
        return new Repositories(body.module())
                .entity(body.callees().calledOn(call))
                .isPresent();
    }
}
