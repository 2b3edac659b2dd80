package dev.fencing.java.jobs.summaries;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.models.mybatis.MapperInterfaces;
import dev.fencing.java.flow.state.CallSite;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.mapping.Converters;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.sqlrules.parse.StatementKinds;
import java.util.Set;

/** Finds the calls that return data from a database or from another service. */
public final class ExternalReads {

    private final ProgramIndex module;
    private final MethodSummaries summaries;
    private final Fixpoint<Callee, Boolean> readers = new Fixpoint<>(
            callee -> Set.of(Budget.separately(() -> reads(callee)).orElse(false)));

    public ExternalReads(ProgramIndex module, MethodSummaries summaries) {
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
