package dev.fencing.java.checks.mappers;

import dev.fencing.finding.JavaPlace;
import dev.fencing.finding.Provenance;
import dev.fencing.finding.WriteContext;
import dev.fencing.java.flow.queries.StatementParameters;
import dev.fencing.java.flow.state.Permissions;
import dev.fencing.java.jobs.execution.CallContexts;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.jobs.paths.JobConnections;
import dev.fencing.java.jobs.summaries.PassedConstants;
import dev.fencing.java.jobs.summaries.StatementContext;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.BuildVisibility;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.reporting.file.BoundTickets;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.sqlrules.parse.BindParameters;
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
        BuildVisibility.WHOLE_BUILD.applyTo(module);
        CallGraph graph = CallGraph.of(module);
        JobConnections jobs = module.shared(
                JobConnections.class, "", () -> new JobConnections(graph, new CallContexts(graph, Set.of())));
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
                                new BindParameters(method.parameters().size()))
                        .map(new BoundTickets(module, known, Optional.of(method))::origin)
                        .orElseGet(Provenance.Unknown::new),
                Optional.of(StatementParameters.named(known, method, epochs)),
                StatementContext.configured(
                        module,
                        known,
                        Optional.of(method),
                        new WriteContext(
                                false,
                                false,
                                new MemberRoles(module).nonJobTables(known, Optional.of(method)),
                                List.of(),
                                PassedConstants.of(module)
                                        .contextOf(new Member(known, method), use)
                                        .values())));
    }
}
