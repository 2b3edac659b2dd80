package dev.fencing.java.jobs.spring;

import dev.fencing.java.libraries.Pointcuts;
import dev.fencing.java.libraries.SpringTransactions;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the application's own advice that may change what a method does. Advice is harmless only if it visibly calls
 * the method once, returns its result and lets its exceptions out. Any other applies wherever its pointcut is not ruled
 * out.
 *
 * <pre>{@code
 * Object around(ProceedingJoinPoint call) {
 *     try { return call.proceed(); }
 *     catch (Throwable e) { return null; }   // hides the exception of a failed claim check
 * }
 * }</pre>
 *
 * <p>A method under such advice is followed as if it may be skipped, repeated or silenced, so a needless match can only
 * add findings.
 */
final class Aspects {

    /**
     * Advice that may skip or repeat a method, or replace its result or its exception.
     *
     * @param pointcuts none if they are not known
     * @param detaches whether it may also run the method on another thread, or in another transaction
     */
    record Advice(Member in, List<Pointcuts.Definition> pointcuts, boolean detaches) {}

    private static final String PROCEED = "proceed";

    private final CallGraph graph;
    private final ProgramIndex module;
    private final List<Advice> interfering = new ArrayList<>();
    private final List<SourceFile> files;

    private Aspects(CallGraph graph) {
        this.graph = graph;
        this.module = graph.module();
        this.files = module.files().stream()
                .filter(file -> SpringTransactions.ASPECTS.stream().anyMatch(word -> SourceText.contains(file, word)))
                .toList();
        files.stream().flatMap(file -> graph.members(file).stream()).forEach(this::read);
    }

    static Aspects of(CallGraph graph) {
        return graph.module().shared(Aspects.class, "", () -> new Aspects(graph));
    }

    boolean exist() {
        return !files.isEmpty();
    }

    /** Returns the advice that may interfere with a method, whose hierarchy has these classes and annotations. */
    List<Advice> around(Member method, List<String> classes, List<String> annotations) {
        if (interfering.isEmpty()) {
            return List.of();
        }
        Pointcuts pointcuts = new Pointcuts(new PointcutTargets(graph).of(method, classes, annotations));
        return interfering.stream()
                .filter(advice -> advice.pointcuts().isEmpty()
                        || advice.pointcuts().stream().anyMatch(pointcuts::maySelect))
                .toList();
    }

    /** Whether some advice may apply to a method, whether or not it interferes. */
    boolean maySelect(Member advice, Pointcuts method) {
        List<String> texts = pointcutsOf(advice);
        return texts.isEmpty()
                || texts.stream()
                        .anyMatch(text -> method.maySelect(new Pointcuts.Definition(text, new Scope(graph, advice))));
    }

    /** Returns none if they are not known. */
    private List<String> pointcutsOf(Member advice) {
        if (isInterceptor(advice.method())) {
            List<List<String>> uses = graph.calling(advice.in().type().name())
                    .map(this::pointcutsIn)
                    .toList();
            return uses.contains(List.of())
                    ? List.of()
                    : uses.stream().flatMap(List::stream).toList();
        }
        return advice.method().annotations().stream()
                .filter(each -> SpringTransactions.advises(Names.simple(each.type())))
                .flatMap(each -> Stream.of("value", "pointcut")
                        .flatMap(element -> module.strings(each, element, advice.in()).stream()))
                .toList();
    }

    private void read(Member member) {
        BodySyntax syntax = graph.body(member).syntax();
        Method method = member.method();
        boolean replacesException = Trees.hasAnnotation(method.annotations(), "AfterThrowing")
                && syntax.nodes(Statement.Throw.class).findAny().isPresent();
        if (Trees.hasAnnotation(method.annotations(), "Around") || replacesException || isInterceptor(method)) {
            add(member, method, pointcutsOf(member));
        }
        syntax.nodes(Expression.New.class)
                .flatMap(each -> each.body().stream())
                .flatMap(each -> each.methods().stream())
                .filter(Aspects::isInterceptor)
                .forEach(each -> add(member, each, pointcutsIn(member)));
        syntax.nodes(Expression.Lambda.class)
                .filter(lambda -> lambda.parameters().size() == 1
                        && syntax.uses(lambda.parameters().get(0)).stream()
                                .flatMap(use -> syntax.parent(use).stream())
                                .anyMatch(use -> Trees.methodOf(use).equals(PROCEED)))
                .forEach(lambda -> add(member, lambda, pointcutsIn(member)));
    }

    static boolean isInterceptor(Method method) {
        boolean takesInvocation = method.parameters().size() == 1
                && Names.simple(method.parameters().get(0).type()).equals("MethodInvocation");
        return takesInvocation
                && method.body().isPresent()
                && !method.isVoid()
                && Names.simple(method.result()).equals("Object");
    }

    private void add(Member member, Object function, List<String> expressions) {
        Pointcuts.Scope scope = new Scope(graph, member);
        addWith(
                member,
                function,
                expressions.stream()
                        .map(each -> new Pointcuts.Definition(each, scope))
                        .toList());
    }

    private void addWith(Member member, Object function, List<Pointcuts.Definition> pointcuts) {
        TypedBody body = graph.body(member);
        BodySyntax syntax = body.syntax();
        Optional<Member> helper = function instanceof Method method
                ? Trees.onlyResult(method).flatMap(result -> helper(body, result))
                : Optional.empty();
        if (helper.isPresent()) {
            addWith(helper.get(), helper.get().method(), pointcuts);
            return;
        }
        List<Expression> calls = Trees.find(function, Expression.class)
                .filter(each -> Trees.methodOf(each).equals(PROCEED))
                .toList();
        boolean detaches = calls.stream()
                        .anyMatch(call -> !(call instanceof Expression.Call)
                                || syntax.function(call)
                                        .filter(function::equals)
                                        .isEmpty())
                || Trees.find(function, Expression.Call.class)
                        .anyMatch(call -> StatementApis.controls(module.withSupertypes(body.owner(call)), call.name()));
        if (detaches || !onlyProceeds(syntax, function, calls)) {
            interfering.add(new Advice(member, pointcuts, detaches));
        }
    }

    /** Returns the method of the same class to which some advice leaves the call. */
    private static Optional<Member> helper(TypedBody body, Expression result) {
        return result instanceof Expression.Call call && body.targets(call).size() == 1
                ? Optional.of(body.targets(call).get(0))
                        .filter(each ->
                                each.in().isSame(body.member().in()) && proceeds(each) && !proceeds(body.member()))
                : Optional.empty();
    }

    private static boolean proceeds(Member method) {
        return Trees.find(method.method(), Expression.Call.class)
                .anyMatch(call -> call.name().equals(PROCEED));
    }

    /** Each way through the advice either returns a call at once, or passes the last call and returns its result. */
    private static boolean onlyProceeds(BodySyntax syntax, Object function, List<Expression> calls) {
        List<Expression> results = syntax.results(function);
        Optional<Expression> kept = calls.stream()
                .max(Comparator.comparingInt(each -> each.span().start()))
                .filter(each -> !results.contains(each));
        if (results.isEmpty()) {
            return false;
        }
        for (Expression call : calls) {
            boolean isReturned = results.contains(call);
            boolean isUsed = isReturned || kept.equals(Optional.of(call));
            if (!isUsed || !keepsArguments((Expression.Call) call) || !isUndisturbed(function, call, isReturned)) {
                return false;
            }
        }
        return results.stream()
                .filter(result -> !calls.contains(result))
                .allMatch(result -> kept.filter(
                                call -> result.span().start() > call.span().end() && holdsResult(syntax, result, call))
                        .isPresent());
    }

    private static boolean keepsArguments(Expression.Call proceed) {
        return proceed.arguments().stream()
                .allMatch(each -> Trees.methodOf(each).equals("getArgs"));
    }

    /** Whether no statement around a call repeats it, skips it or swallows its exception. */
    private static boolean isUndisturbed(Object function, Expression call, boolean isReturned) {
        return Trees.find(function, Statement.class)
                .filter(each -> each.span().contains(call.span()))
                .allMatch(each -> passesThrough(each, call)
                        || ((each instanceof Statement.If || each instanceof Statement.Choose) && isReturned));
    }

    /** Before the call, the variable may have any value. */
    private static boolean holdsResult(BodySyntax syntax, Expression name, Expression call) {
        return syntax.variable(name).stream()
                .flatMap(variable -> syntax.sources().assigned(variable).stream())
                .filter(value -> value.span().end() > call.span().start())
                .map(value -> syntax.isReassigned(value)
                        ? value
                        : syntax.initialValue(value).orElse(value))
                .toList()
                .equals(List.of(call));
    }

    private static boolean passesThrough(Statement around, Expression call) {
        if (around instanceof Statement.Labeled) {
            // Decompiled Kotlin ends a try with a break. One before the call would skip it.
            return Trees.find(around, Statement.Leave.class)
                            .allMatch(each -> each.span().start() > call.span().end())
                    && Trees.find(around, Statement.Try.class)
                            .flatMap(attempt -> Stream.concat(
                                    attempt.catches().stream().map(Statement.Catch::body), attempt.last().stream()))
                            .allMatch(handler -> Trees.find(handler, Statement.Leave.class)
                                    .findAny()
                                    .isEmpty());
        } else if (around instanceof Statement.Try attempt) {
            return attempt.catches().stream().allMatch(Aspects::rethrows)
                    && attempt.last().stream().flatMap(Aspects::jumps).findAny().isEmpty();
        }
        return around instanceof Statement.Block
                || around instanceof Statement.Local
                || around instanceof Statement.Run
                || around instanceof Statement.Return;
    }

    private static boolean rethrows(Statement.Catch clause) {
        List<Statement> code = clause.body().statements();
        return !code.isEmpty()
                && code.get(code.size() - 1) instanceof Statement.Throw
                && jumps(clause.body())
                        .allMatch(each -> each instanceof Statement.Throw thrown
                                && Trees.nameOf(thrown.value()).equals(clause.name()));
    }

    private static Stream<Statement> jumps(Statement code) {
        return Trees.find(code, Statement.class)
                .filter(each -> each instanceof Statement.Return || each instanceof Statement.Throw);
    }

    /**
     * Returns the pointcuts that a method builds for an advisor, as expressions; none if one of them cannot be read.
     */
    private List<String> pointcutsIn(Member member) {
        TypedBody body = graph.body(member);
        List<String> all = new ArrayList<>();
        for (Expression.Call call : body.syntax().calls()) {
            boolean takesNames = Pointcuts.takesNames(call.name());
            for (Expression argument : call.arguments()) {
                if (takesNames || call.name().equals("setExpression")) {
                    List<String> texts = module.strings(argument, member.in());
                    if (texts.isEmpty()) {
                        return List.of();
                    }
                    texts.forEach(text -> all.add(takesNames ? "execution(* " + text + "(..))" : text));
                } else if (argument instanceof Expression.ClassLiteral type
                        && Pointcuts.takesAnnotations(body.owner(call))) {
                    all.add("@annotation(" + type.type() + ")");
                }
            }
        }
        return all;
    }

    private record Scope(CallGraph graph, Member method) implements Pointcuts.Scope {

        @Override
        public Optional<String> parameterType(String name) {
            return method.method().parameters().stream()
                    .filter(each -> each.name().equals(name))
                    .map(each -> graph.module().qualified(each.type(), method.in()))
                    .findFirst();
        }

        /** An aspect may inherit a pointcut, and its subclasses may override it. */
        @Override
        public List<Pointcuts.Definition> pointcut(String name) {
            ProgramIndex module = graph.module();
            String type = name.contains(".")
                    ? module.qualified(Names.parent(name).replace('$', '.'), method.in())
                    : method.className();
            List<Pointcuts.Definition> all = new ArrayList<>();
            for (Member each : Stream.concat(module.withSupertypes(type).stream(), graph.subtypes(type))
                    .flatMap(owner -> graph.declared(owner, Names.simple(name)).stream())
                    .toList()) {
                for (Annotation annotation : each.method().annotations()) {
                    if (annotation.is("Pointcut")) {
                        List<String> texts = module.strings(annotation, "value", each.in());
                        if (texts.isEmpty()) {
                            return List.of();
                        }
                        texts.forEach(text -> all.add(new Pointcuts.Definition(text, new Scope(graph, each))));
                    }
                }
            }
            return all;
        }
    }
}
