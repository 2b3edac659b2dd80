package dev.fencing.java.jobs.spring;

import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.jobs.execution.ProxyPassage;
import dev.fencing.java.jobs.execution.ProxyTracer;
import dev.fencing.java.libraries.SpringTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.tree.Expression;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What Spring does around the methods of a program. Nothing is computed before a check asks for it. */
public final class SpringModel {

    private final CallGraph graph;
    private final LibraryImplementations declared;
    private final Map<Member, ProxyAdvice> advice = new HashMap<>();
    private @Nullable TransactionWiring wiring;

    public SpringModel(CallGraph graph, LibraryImplementations declared) {
        this.graph = graph;
        this.declared = declared;
    }

    public TransactionWiring wiring() {
        if (wiring == null) {
            wiring = new TransactionWiring(graph, declared);
        }
        return wiring;
    }

    public ProxyAdvice advice(Member method) {
        Aspects aspects = Aspects.of(graph);
        return advice.computeIfAbsent(method, key -> new ProxyReader(graph, method).read(aspects));
    }

    /** Whether a method of an aspect may run before another method. */
    public boolean mayPrecede(Member advice, Member method) {
        return (declared.isDeclaration(method) || Components.of(graph).mayIntercept(method))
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
    public ProxyPassage passage(Member caller, Expression.Call call, Member callee) {
        return advice(callee).isPresent() ? proxies().ofCall(caller, call, callee) : ProxyPassage.NEVER;
    }

    /** The same for all calls of a method. */
    public ProxyPassage passage(Member method) {
        return advice(method).isPresent() ? proxies().ofAllCalls(method) : ProxyPassage.NEVER;
    }

    public AfterCommit afterCommit() {
        return graph.module().shared(AfterCommit.class, "", () -> new AfterCommit(graph, this));
    }

    public ProxyTracer proxies() {
        return ProxyTracer.of(graph);
    }
}
