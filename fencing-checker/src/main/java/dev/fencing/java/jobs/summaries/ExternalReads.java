package dev.fencing.code.summary;

import dev.fencing.budget.Budget;
import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.cfg.Fixpoint;
import dev.fencing.code.library.Operation;
import dev.fencing.code.library.QueryResults;
import dev.fencing.code.mapping.Converters;
import dev.fencing.code.models.mybatis.MapperInterfaces;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.state.CallSite;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.types.Repositories;
import dev.fencing.code.value.Callee;
import dev.fencing.rule.parse.StatementKinds;
import dev.fencing.text.Expansion;
import dev.fencing.text.TextExpression;
import java.util.Set;

/** Finds the calls that return data from a database or from another service. */
public final class InputReads {

    private final ProgramIndex module;
    private final MethodSummaries summaries;
    private final Fixpoint<Callee, Boolean> readers = new Fixpoint<>(
            callee -> Set.of(Budget.separately(() -> reads(callee)).orElse(false)));

    public InputReads(ProgramIndex module, MethodSummaries summaries) {
        this.module = module;
        this.summaries = summaries;
    }

    public boolean isOne(MethodState body, Expression call) {
        CallSite site = body.calls().get(call);
        if (site == null) {
            return false;
        }
        return site.is(Operation.Fetches.class)
                || (site.is(Operation.Sends.class) && isAnswered(body, call))
                || body.executedBy(call).stream()
                        .anyMatch(each -> isQuery(each.use().text()))
                || (QueryResults.isQuery(Trees.methodOf(call)) && isRepository(site.owner()))
                || site.callee()
                        .filter(callee -> !callee.isVoid() && !callee.claims())
                        .filter(callee -> readers.get(callee).contains(true) || isRemote(body, call, callee))
                        .isPresent();
    }

    private static boolean isAnswered(MethodState body, Expression request) {
        return body.syntax().isUsed(request);
    }

    /**
     * Whether a call goes to an injected interface of the application that no class implements. A framework then
     * generates the implementation, as it does for HTTP interfaces, Feign clients and mappers.
     */
    private boolean isRemote(MethodState body, Expression call, Callee callee) {
        CallGraph graph = CallGraph.of(module);
        Expression receiver = call instanceof Expression.Reference reference
                ? reference.target()
                : body.types().receiver(call);
        return graph.isApplication(callee.owner())
                && body.types()
                        .field(receiver)
                        .or(() -> body.types().fieldBehind(receiver))
                        .filter(field -> field.field().initializer().isEmpty())
                        .isPresent()
                && module.implementations().subclasses(callee.owner()).stream()
                        .allMatch(ProgramIndex.Known::isInterface)
                && graph.declared(callee.owner(), callee.name()).stream()
                        .anyMatch(method -> method.in().isInterface()
                                && !method.hasBody()
                                && !Converters.isConverter(module, method.in())
                                && graph.compiledImplementations(method)
                                        .findAny()
                                        .isEmpty());
    }

    private boolean isQuery(TextExpression sql) {
        return Expansion.strings(sql).anyMatch(StatementKinds::mayBeQuery)
                && Expansion.of(sql).stream()
                        .anyMatch(
                                each -> StatementKinds.isTableQuery(module.sql().parse(each.atUse())));
    }

    private boolean isRepository(String type) {
        return new Repositories(module).isWriter(type)
                || module.type(type)
                        .filter(new MapperInterfaces(module)::isMapper)
                        .isPresent();
    }

    private boolean reads(Callee callee) {
        return summaries.bodies(callee).stream()
                .anyMatch(body -> body.calls().keySet().stream().anyMatch(call -> isOne(body, call)));
    }
}
