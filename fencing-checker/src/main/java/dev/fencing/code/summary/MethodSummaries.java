package dev.fencing.code.summary;

import dev.fencing.code.dataflow.EpochFields;
import dev.fencing.code.dataflow.Invocation;
import dev.fencing.code.library.Callbacks;
import dev.fencing.code.library.FencingRuntime;
import dev.fencing.code.library.Operation;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.results.CallFacts;
import dev.fencing.code.results.Exceptions;
import dev.fencing.code.results.Fact;
import dev.fencing.code.results.ParameterSummary;
import dev.fencing.code.results.RejectionSummary;
import dev.fencing.code.results.ResultAnalysis;
import dev.fencing.code.state.Budget;
import dev.fencing.code.state.CallSite;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.value.Callee;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Summaries of what methods write and how they report a rejected write, computed on demand and keyed by signature. */
public final class MethodSummaries {

    private record Argument(Callee callee, int index, Fact value) {}

    private final ProgramIndex module;
    private final WriteClassifier sql;
    private final Map<Callee, Optional<MethodState>> bodies = new HashMap<>();
    private final Map<Callee, RejectionSummary> rejections = new HashMap<>();
    private final Map<Argument, ParameterSummary> parameters = new HashMap<>();
    private final Map<Callee, Boolean> effects = new HashMap<>();
    private final Map<Callee, Boolean> writes = new HashMap<>();
    private final Map<Callee, Boolean> stops = new HashMap<>();
    private int depth;

    public MethodSummaries(ProgramIndex module, WriteClassifier sql) {
        this.module = module;
        this.sql = sql;
    }

    public WriteClassifier sql() {
        return sql;
    }

    /** Whether the callee works under its caller's claim, rather than under none or under its own. */
    public boolean sharesClaim(CallSite site) {
        return site.callee()
                .filter(callee -> site.passesClaim()
                        || takesClaim(callee)
                        || callee.parameterTypes().stream().anyMatch(EpochFields.of(module)::leadsToClaim))
                .isPresent();
    }

    boolean takesClaim(Callee callee) {
        return callee.isFencedWrite()
                || callee.takesToken()
                || !callee.epochs().isEmpty()
                || EpochFields.of(module).holdsClaim(callee.owner())
                || callee.parameterTypes().stream().anyMatch(EpochFields.of(module)::holdsClaim);
    }

    RejectionSummary rejection(Callee callee) {
        RejectionSummary known = rejections.get(callee);
        if (known != null) {
            return known;
        }
        // Recursive calls, and calls beyond the depth limit, are summarised by their signature.
        RejectionSummary declared = declared(callee);
        if (depth >= Budget.MAX_CALL_DEPTH) {
            return declared;
        }
        rejections.put(callee, declared);
        depth++;
        RejectionSummary summary = body(callee)
                .map(body -> derive(callee, body, declared))
                .orElseGet(() -> callee.isFencedWrite()
                        ? declared
                        : implementations(callee).map(this::rejection).reduce(declared, RejectionSummary::join));
        depth--;
        rejections.put(callee, summary);
        return summary;
    }

    private RejectionSummary derive(Callee callee, MethodState body, RejectionSummary declared) {
        RejectionSummary derived =
                ResultAnalysis.of(body.code().get(0), facts(body)).summary();
        boolean unseen = callee.isFencedWrite()
                && derived.equals(RejectionSummary.NONE)
                && body.uses().stream().noneMatch(sql::areFenced);
        if (unseen || isCompletion(callee)) {
            return declared;
        }
        if (derived.result().isEmpty() && FencingRuntime.ANSWERS.contains(callee.result())) {
            return derived.join(declared);
        }
        return callee.signals() ? derived.join(RejectionSummary.throwing(declared.thrown())) : derived;
    }

    private RejectionSummary declared(Callee callee) {
        boolean signals = callee.signals() || (callee.isFencedWrite() && !Callee.COUNTS.contains(callee.result()));
        boolean compiled =
                module.type(callee.owner()).isEmpty() && !callee.owner().startsWith("dev.fencing.");
        boolean takesJob = compiled
                && Callee.COUNTS.contains(callee.result())
                && callee.parameterTypes().stream().anyMatch(EpochFields.of(module)::hasClaimField);
        Optional<Fact> result = callee.answers() || takesJob
                ? Optional.of(isCompletion(callee) ? Fact.COMPLETION : rejectedValue(contentType(callee)))
                : Optional.empty();
        return new RejectionSummary(result, false, signals ? Set.of(Exceptions.FENCED_OUT) : Set.of());
    }

    private boolean isCompletion(Callee callee) {
        return contentType(callee).equals("Void");
    }

    private String contentType(Callee callee) {
        return Names.simple(module.methods()
                .declaration(callee)
                .filter(method -> Callbacks.isAsynchronous(method.result()))
                .flatMap(method -> method.resultArguments().stream().findFirst())
                .orElse(callee.result()));
    }

    static Fact rejectedValue(String type) {
        return switch (Names.simple(type)) {
            case "boolean", "Boolean" -> Fact.FALSE;
            case "WriteOutcome" -> Fact.REJECTED_OUTCOME;
            default -> Callee.COUNTS.contains(type) ? Fact.ZERO_ROWS : Fact.OPAQUE;
        };
    }

    Optional<ParameterSummary> parameter(Callee callee, int index, Fact value) {
        Argument key = new Argument(callee, Math.min(index, callee.parameters() - 1), value);
        if (!parameters.containsKey(key) && key.index() >= 0 && depth < Budget.MAX_CALL_DEPTH) {
            body(callee).ifPresent(body -> {
                parameters.put(key, ParameterSummary.UNKNOWN);
                String name = body.place()
                        .method()
                        .orElseThrow()
                        .parameters()
                        .get(key.index())
                        .name();
                depth++;
                parameters.put(key, ResultAnalysis.ofParameter(body.code().get(0), facts(body), name, value));
                depth--;
            });
        }
        return Optional.ofNullable(parameters.get(key));
    }

    /** Whether the method writes a fenced table or has an effect outside the database. */
    public boolean hasEffect(Callee callee) {
        return reaches(
                callee,
                effects,
                each -> each.isFencedWrite()
                        || body(each)
                                .filter(body -> !body.effects().isEmpty()
                                        || body.uses().stream().anyMatch(sql::areFenced)
                                        || body.calls().values().stream()
                                                .anyMatch(site -> site.is(Operation.Fences.class)))
                                .isPresent());
    }

    /** Whether the method may execute SQL whose update count matters. */
    public boolean mayWrite(Callee callee) {
        return body(callee).isEmpty()
                || reaches(
                        callee,
                        writes,
                        each -> body(each)
                                .map(body -> body.uses().stream().anyMatch(use -> sql.writes(body, use))
                                        || body.calls().values().stream()
                                                .anyMatch(site -> site.is(Operation.ReturnsOutcome.class)))
                                .orElse(each.answers()));
    }

    /** Whether the method may throw on purpose or set a flag. */
    boolean mayStop(Callee callee) {
        return reaches(
                callee, stops, each -> body(each).filter(MethodSummaries::stops).isPresent());
    }

    private static boolean stops(MethodState body) {
        Statement code = body.code().get(0);
        List<Span> handlers = Trees.find(code, Statement.Try.class)
                .flatMap(attempt -> attempt.catches().stream())
                .map(Statement.Catch::span)
                .toList();
        return body.assigned().stream()
                        .anyMatch(each ->
                                each.field().isPresent() && each.at().operator().equals("="))
                || Trees.find(code, Statement.class)
                        .filter(each -> handlers.stream().noneMatch(handler -> handler.contains(each.span())))
                        .anyMatch(each -> each instanceof Statement.Throw
                                || (each instanceof Statement.Run run
                                        && run.expression() instanceof Expression.Call call
                                        && Callbacks.mayStop(call.name())));
    }

    /** Searches the call graph without recursion, so that chains of any length and cycles are handled. */
    public boolean reaches(Callee start, Map<Callee, Boolean> known, Predicate<Callee> wanted) {
        Set<Callee> visited = new HashSet<>();
        Deque<Callee> pending = new ArrayDeque<>(List.of(start));
        while (!pending.isEmpty()) {
            Callee next = pending.pop();
            if (!visited.add(next) || !known.getOrDefault(next, true)) {
                continue;
            }
            if (known.containsKey(next) || wanted.test(next)) {
                known.put(start, true);
                return true;
            }
            body(next)
                    .ifPresent(body ->
                            body.calls().values().forEach(site -> site.callee().ifPresent(pending::push)));
        }
        visited.forEach(each -> known.put(each, false));
        return false;
    }

    /** Returns the body of a method, or else those of its implementations. */
    public List<MethodState> bodies(Callee callee) {
        return body(callee)
                .map(List::of)
                .orElseGet(() -> implementations(callee)
                        .flatMap(each -> body(each).stream())
                        .toList());
    }

    private Stream<Callee> implementations(Callee callee) {
        return module.methods().declaration(callee).stream()
                .flatMap(method -> module.implementations().of(callee).stream())
                .map(each -> module.methods().callee(each.in(), each.method()));
    }

    private CallFacts facts(MethodState body) {
        return new BodyCalls(body, this, use -> sql.writes(body, use), (site, at) -> false);
    }

    public Optional<MethodState> body(Callee callee) {
        return bodies.computeIfAbsent(
                callee,
                key -> module.methods()
                        .declaration(callee)
                        .filter(method -> method.body().isPresent())
                        .map(method -> Invocation.of(
                                        module, module.type(callee.owner()).orElseThrow(), method)
                                .body()));
    }
}
