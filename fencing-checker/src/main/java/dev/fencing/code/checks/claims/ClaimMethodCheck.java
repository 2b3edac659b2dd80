package dev.fencing.code.checks.claims;

import dev.fencing.code.checks.file.AnnotationSql;
import dev.fencing.code.checks.file.FileFindings;
import dev.fencing.code.library.FencingRuntime;
import dev.fencing.code.library.Operation;
import dev.fencing.code.models.orm.EntityQueries;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.summary.ClaimValues;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Span;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.SqlUse;
import dev.fencing.mapper.MapperSql;
import dev.fencing.rule.Rule;
import dev.fencing.rule.WriteSite;
import dev.fencing.sql.SqlText;
import dev.fencing.table.Declarations;
import dev.fencing.text.Expansion;
import dev.fencing.write.Target;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Checks a {@code @ClaimStatement} method, whose result is trusted as an epoch: it must claim, and return its own
 * epoch.
 */
public final class ClaimMethodCheck {

    private final ProgramIndex module;
    private final Declarations declarations;
    private final MethodSummaries summaries;
    private final Predicate<Callee> claiming;
    private final ClaimSteps steps;

    public ClaimMethodCheck(
            ProgramIndex module, Declarations declarations, EntityQueries queries, MethodSummaries summaries) {
        this.steps = new ClaimSteps(module.sql(), declarations, queries, summaries);
        this.module = module;
        this.declarations = declarations;
        this.summaries = summaries;
        this.claiming = summaries.reaching(this::mayClaim);
    }

    public void check(MethodState body, FileFindings findings) {
        if (body.place().claims() && !body.code().isEmpty()) {
            new ClaimValues(body)
                    .traced()
                    .ifPresent(values -> new ClaimResultCheck(body, values, steps, summaries).check());
        }
        Optional<Method> method = body.place().method();
        Optional<Annotation> annotation =
                method.flatMap(each -> body.names().ours(each.annotations(), "ClaimStatement"));
        if (annotation.isEmpty()) {
            return;
        }
        Span at = annotation.get().span();
        String arbiter =
                module.string(annotation.get(), "externalArbiter", body.place().in());
        if (!arbiter.isBlank()) {
            declarations
                    .fenced()
                    .forEach(table -> findings.add(new WriteSite(
                            table.name().toString(),
                            "EXTERNAL CLAIM",
                            body.file().path(),
                            at.start(),
                            WriteSite.Status.ALLOWED,
                            arbiter)));
            return;
        }
        boolean visible = !body.code().isEmpty() || !body.uses().isEmpty();
        if (visible && !mayClaim(body) && MethodSummaries.callees(body).noneMatch(claiming)) {
            body.report(
                    Rule.UnfencedClaim,
                    at,
                    method.orElseThrow().name()
                            + " claims nothing, so a stale worker could call it to get the newest epoch.",
                    "Return the epoch from the statement that takes the lease. If a lock service or stored routine issues it, declare that with @ClaimStatement(externalArbiter = \"...\").");
        }
    }

    /** A method that a framework implements may have its statement in a mapper file, where it is checked. */
    private boolean mayClaim(Callee callee) {
        List<SqlUse> annotated = AnnotationSql.of(module, callee);
        return callee.claims()
                || summaries
                        .body(callee)
                        .map(this::mayClaim)
                        .orElseGet(() -> annotated.isEmpty()
                                ? module.methods().declaration(callee).isPresent()
                                : mayClaim(annotated));
    }

    private boolean mayClaim(MethodState body) {
        return body.calls().values().stream().anyMatch(site -> FencingRuntime.ARBITERS.contains(site.owner()))
                || mayClaim(body.uses());
    }

    private boolean mayClaim(List<SqlUse> uses) {
        return uses.stream()
                .anyMatch(use -> Expansion.of(use.text()).stream()
                        .anyMatch(sql -> (sql.isUnknown() && use.isRun()) || writesClaimTable(sql.atUse(), use)));
    }

    private boolean writesClaimTable(SqlText sql, SqlUse use) {

        boolean anyTable = declarations.claims().isEmpty() || use.language() == Operation.Language.ENTITIES;
        return MapperSql.isScript(sql)
                || module.sql().parse(sql).writesExcept("DELETE").stream()
                        .anyMatch(write -> anyTable
                                || Target.tableOf(write)
                                        .map(table -> declarations.claim(table).isPresent())
                                        .orElse(true));
    }
}
