package dev.fencing.code.commit.spring;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.commit.statements.ExecutedSql;
import dev.fencing.code.execution.Components;
import dev.fencing.code.execution.Passage;
import dev.fencing.code.execution.ProxyTracer;
import dev.fencing.code.library.SpringTransactions;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.tree.Expression;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What Spring does around the methods of a program. Nothing is computed before a proof asks for it. */
public final class SpringModel {

    private final CallGraph graph;
    private final ExecutedSql sql;
    private final Map<Member, ProxyAdvice> advice = new HashMap<>();
    private @Nullable Wiring wiring;

    public SpringModel(CallGraph graph, ExecutedSql sql) {
        this.graph = graph;
        this.sql = sql;
    }

    public Wiring wiring() {
        if (wiring == null) {
            wiring = new Wiring(graph, sql);
        }
        return wiring;
    }

    public ProxyAdvice advice(Member method) {
        Aspects aspects = Aspects.of(graph);
        return advice.computeIfAbsent(method, key -> new ProxyReader(graph, method).read(aspects));
    }

    /** Whether a method of an aspect may run before another method. */
    public boolean mayPrecede(Member advice, Member method) {
        return (sql.declared().isDeclaration(method) || Components.of(graph).mayIntercept(method))
                && Names.hasAnnotation(advice.method().annotations(), SpringTransactions::advisesBefore)
                && new ProxyReader(graph, method).mayHave(advice);
    }

    /** Whether a method is that of an aspect or an interceptor. */
    public static boolean isAdvice(Member method) {
        return Names.hasAnnotation(method.method().annotations(), SpringTransactions::advises)
                || Aspects.isInterceptor(method.method());
    }

    /** Whether such a method may run before, after or around another one. */
    public static boolean mayAdvise(CallGraph graph, Member advice, Member method) {
        return (!method.hasBody() || Components.of(graph).mayIntercept(method))
                && graph.module().runTogether(advice.in(), method.in())
                && new ProxyReader(graph, method).mayHave(advice);
    }

    /** Whether a call passes a proxy that matters. */
    public Passage passage(Member caller, Expression.Call call, Member callee) {
        return advice(callee).isPresent() ? proxies().ofCall(caller, call, callee) : Passage.NEVER;
    }

    /** The same for all calls of a method. */
    public Passage passage(Member method) {
        return advice(method).isPresent() ? proxies().ofAllCalls(method) : Passage.NEVER;
    }

    public AfterCommit afterCommit() {
        return graph.module().shared(AfterCommit.class, "", () -> new AfterCommit(graph, this));
    }

    public ProxyTracer proxies() {
        return ProxyTracer.of(graph);
    }
}
