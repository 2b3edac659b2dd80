package dev.fencing.java.program.calls;

import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.LambdaParameters;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Callee;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the code that implements a {@code @ClaimStatement} method. Callers take its result for a claim too. */
public final class ClaimImplementations {

    /** An overriding method, or a lambda in {@code holder}, with the expressions that it returns. */
    public record Implementation(Member claim, Member holder, Span code, List<Expression> results) {}

    private final Map<String, List<Implementation>> byFile = new HashMap<>();

    private ClaimImplementations(ProgramIndex module) {
        CallGraph graph = CallGraph.of(module);
        for (Member claim : EpochTypes.of(module).claimMethods()) {
            Callee declared = module.methods().callee(claim);
            // A repository may implement the method by declaring it again, with a query.
            Set<Member> methods = new LinkedHashSet<>(module.implementations().overrides(declared));
            graph.subtypes(claim.className()).forEach(type -> methods.addAll(graph.selected(type, declared)));
            methods.removeIf(each -> module.methods().callee(each).claims());
            for (Member each : methods) {
                List<Expression> results = graph.results(each).map(Mention::at).toList();
                add(claim, each, each.method().span(), results);
            }
            if (claim.hasBody()) {
                continue;
            }
            for (Mention lambda : Lambdas.of(module).implementing(claim.className())) {
                TypedBody body = graph.body(lambda.member());
                if (new LambdaParameters(body.types()).implemented(lambda.at()).equals(Optional.of(declared))) {
                    List<Expression> results = body.syntax().results(lambda.at());
                    add(claim, lambda.member(), lambda.at().span(), results);
                }
            }
        }
    }

    public static List<Implementation> in(ProgramIndex module, SourceFile file) {
        return module.shared(ClaimImplementations.class, ClaimImplementations::new)
                .byFile
                .getOrDefault(file.path(), List.of());
    }

    private void add(Member claim, Member holder, Span code, List<Expression> results) {
        byFile.computeIfAbsent(holder.in().file().path(), key -> new ArrayList<>())
                .add(new Implementation(claim, holder, code, results));
    }
}
