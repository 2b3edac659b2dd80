package dev.fencing.code.mappers;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.checks.file.BoundTickets;
import dev.fencing.code.execution.Contexts;
import dev.fencing.code.execution.Roles;
import dev.fencing.code.paths.JobConnections;
import dev.fencing.code.queries.StatementParameters;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.resolve.View;
import dev.fencing.code.state.Permissions;
import dev.fencing.code.summary.ClaimContext;
import dev.fencing.code.summary.PassedConstants;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.JavaPlace;
import dev.fencing.rule.Provenance;
import dev.fencing.rule.WriteContext;
import dev.fencing.rule.parse.Placeholders;
import dev.fencing.text.TextExpression;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes interface methods to the check of mapper files, which hold their SQL. */
public final class MapperMethods {

    private MapperMethods() {}

    /** Whether only fenced jobs call a method, which is given by its qualified name, on the pool of their lease. */
    public static boolean runsOnlyInJobs(ProgramIndex module, String method) {
        View.WHOLE_BUILD.applyTo(module);
        CallGraph graph = CallGraph.of(module);
        JobConnections jobs =
                module.shared(JobConnections.class, "", () -> new JobConnections(graph, new Contexts(graph, Set.of())));
        List<Member> declared = graph.declared(Names.parent(method), Names.simple(method));
        return !declared.isEmpty() && declared.stream().allMatch(jobs::coverCalls);
    }

    /** Returns the context of each method, by the qualified name that a mapper file uses for it. */
    public static Map<String, JavaPlace> in(ProgramIndex module) {
        Map<String, JavaPlace> methods = new HashMap<>();
        module.allTypes().filter(Known::isInterface).forEach(in -> {
            for (Method method : in.type().methods()) {
                methods.putIfAbsent(in.type().qualifiedName() + "." + method.name(), place(module, in, method));
            }
        });
        return Map.copyOf(methods);
    }

    /** Returns the qualified names of the types in some files, as the namespace of a mapper file gives them. */
    public static Set<String> types(List<SourceFile> files) {
        return files.stream()
                .flatMap(file -> Known.in(file).stream())
                .map(in -> in.type().qualifiedName())
                .collect(Collectors.toSet());
    }

    private static JavaPlace place(ProgramIndex module, Known known, Method method) {
        Permissions.Rights rights = Permissions.of(module).rights(new Member(known, method));
        Set<Integer> epochs = module.methods().callee(known, method).epochs();
        SqlUse use = new SqlUse(new TextExpression.Nothing(), method.span(), true, Optional.empty());
        StatementParameters.bind(use, module, known, epochs, method);
        return new JavaPlace(
                rights.permission(),
                rights.claims(),
                Permissions.of(module).mustMarkClaim(known, Optional.of(method)),
                true,
                (name, ordinal) -> use.bound(
                                name,
                                ordinal,
                                new Placeholders(method.parameters().size()))
                        .map(new BoundTickets(module, known, Optional.of(method))::origin)
                        .orElseGet(Provenance.Unknown::new),
                Optional.of(StatementParameters.named(known, method, epochs)),
                ClaimContext.configured(
                        module,
                        known,
                        Optional.of(method),
                        new WriteContext(
                                false,
                                false,
                                new Roles(module).nonJobTables(known, Optional.of(method)),
                                List.of(),
                                PassedConstants.of(module)
                                        .contextOf(new Member(known, method), use)
                                        .values())));
    }
}
