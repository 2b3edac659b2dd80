package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.models.mybatis.MapperInterfaces;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.MethodsLeadingToSql;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.sql.proof.claim.EpochQuery;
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
                                        || new MethodsLeadingToSql(module).hasSql(member)));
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
