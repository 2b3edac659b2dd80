package dev.fencing.java.jobs.execution;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Span;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds, by their text, the members that may have an object of a class at hand, and so may hand it to a library. */
final class TaskHolders {
    private final CallGraph graph;
    private final Map<String, List<Member>> holders = new HashMap<>();

    TaskHolders(CallGraph graph) {
        this.graph = graph;
    }

    /**
     * Returns the members of the class and its subclasses, and those that name one of them, or what is declared as one.
     */
    List<Member> of(String type) {
        return holders.computeIfAbsent(type, this::find);
    }

    private List<Member> find(String type) {
        List<Known> classes = Stream.concat(
                        graph.module().type(type).stream(), graph.module().implementations().named(type).stream())
                .toList();
        Worklist<String> pending =
                Worklist.of(classes.stream().map(in -> in.type().name()).toList());
        Set<String> words = new LinkedHashSet<>();
        for (String name : pending) {
            words.add(name);
            for (Known in : graph.module().mentions().filesWith(name).stream()
                    .flatMap(file -> Known.in(file).stream())
                    .toList()) {
                declaredAs(in, name).forEach(words::add);
                // In class Tasks extends Registry<Task>, inherited methods return tasks.
                boolean passesOn = in.type().supertypes().stream()
                        .flatMap(each -> each.arguments().stream())
                        .anyMatch(each -> Names.simple(each).equals(name));
                if (passesOn) {
                    pending.add(in.type().name());
                }
            }
        }
        return Stream.concat(
                        classes.stream().flatMap(in -> graph.members(in.file()).stream()),
                        words.stream()
                                .flatMap(word -> graph.module().mentions().filesWith(word).stream()
                                        .flatMap(file -> graph.members(file).stream()
                                                .filter(each -> SourceText.names(
                                                        file, each.method().span(), word)))))
                .distinct()
                .toList();
    }

    /** Returns the names of the fields, with their getters, and of the methods whose declared types mention a class. */
    private static Stream<String> declaredAs(Known in, String name) {
        return Stream.concat(
                in.type().fields().stream()
                        .filter(field -> SourceText.names(in.file(), field.span(), name))
                        .map(Field::name)
                        .flatMap(field -> Stream.of(field, "get" + Names.capitalize(field))),
                in.type().methods().stream()
                        .filter(method -> !method.isVoid() && SourceText.names(in.file(), header(method), name))
                        .map(Method::name));
    }

    private static Span header(Method method) {
        int end = method.parameters().isEmpty()
                ? method.body()
                        .map(body -> body.span().start())
                        .orElse(method.span().end())
                : method.parameters().get(0).span().start();
        return new Span(method.span().start(), Math.max(method.span().start(), end));
    }
}
