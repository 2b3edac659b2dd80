package dev.fencing.java.claims.methods;

import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.claims.results.DroppedAnswers;
import dev.fencing.java.claims.results.LastAcknowledgements;
import dev.fencing.java.claims.steps.ClaimSteps;
import dev.fencing.java.flow.models.mybatis.MapperInterfaces;
import dev.fencing.java.flow.models.orm.EntityQueries;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.summaries.BoundValueTracer;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.program.calls.ClaimImplementations;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.mybatis.MapperSql;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.writes.Target;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Checks a {@code @ClaimStatement} method, whose result is trusted as an epoch: it must claim, and return its own
 * epoch.
 *
 * <pre>{@code
 * long claim(long id) {          // annotated, and reported
 *     return jobs.epochOf(id);   // a stale worker gets its successor's epoch
 * }
 * }</pre>
 *
 * <p>This class only rejects a method that cannot claim, so unknown SQL counts as a possible claim. The rules for SQL
 * judge the statement, and {@link ClaimResultCheck} judges the result. An {@code externalArbiter} is the user's word,
 * and is listed as an allowance.
 */
public final class ClaimMethodCheck {

    private final ProgramIndex module;
    private final Declarations declarations;
    private final MethodSummaries summaries;
    private final Predicate<Callee> claiming;
    private final ClaimSteps steps;
    private final DeclaredSql declared;

    public ClaimMethodCheck(
            DeclaredSql declared, Declarations declarations, EntityQueries queries, MethodSummaries summaries) {
        this.steps = new ClaimSteps(declared, declarations, queries, summaries);
        this.declared = declared;
        this.module = declared.module();
        this.declarations = declarations;
        this.summaries = summaries;
        this.claiming = summaries.reaching(this::mayClaim);
    }

    public LastAcknowledgements lastAcknowledgements() {
        return new LastAcknowledgements(module, steps, summaries);
    }

    public void check(MethodState body, FileFindings findings) {
        new TicketCheck(body, declared, steps, findings).check();
        if (steps.hasTables()) {
            new DroppedAnswers(body, declared, steps, summaries, lastAcknowledgements()).check();
        }
        if (body.place().claims() && !body.code().isEmpty()) {
            new BoundValueTracer(body)
                    .traced()
                    .ifPresent(values -> new ClaimResultCheck(body, values, steps, summaries).check());
            new RowMapperCheck(body, declared, steps, summaries).check();
        }
        ClaimImplementations.in(module, body.file()).forEach(each -> checkImplementation(body, each));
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
        boolean claims = body.code().isEmpty()
                ? hasClaimingSql(module.methods().callee(body.place().in(), method.orElseThrow()))
                : mayClaim(body) || MethodSummaries.callees(body).anyMatch(claiming);
        if (!claims) {
            reportNoClaim(body, at, method.orElseThrow().name());
        }
    }

    private void checkImplementation(MethodState body, ClaimImplementations.Implementation found) {
        Span code = found.code();
        Optional<Member> whole =
                body.place().member().filter(each -> each.method().span().equals(code));
        if (whole.isEmpty()
                && body.code().stream().noneMatch(each -> each.span().contains(code))) {
            return;
        }
        Member claim = found.claim();
        String subject = "This implementation of " + claim.method().name();
        if (module.methods().externalArbiter(claim).isPresent()) {
            // ClaimCalls judges the result of a method that overrides the claim itself.
            if (!body.place().claims() && new ClaimSubstitute(body, found, summaries).returnsClock(false)) {
                reportNoClaim(body, code, subject);
            }
        } else if (body.code().isEmpty()) {
            if (!hasClaimingSql(module.methods().callee(whole.orElseThrow()))) {
                reportNoClaim(body, code, subject);
            }
        } else if (!mayClaim(body, code)) {
            checkSubstitute(body, code, subject, new ClaimSubstitute(body, found, summaries));
        }
    }

    private boolean mayClaim(MethodState body, Span code) {
        return mayClaim(body)
                || body.calls().entrySet().stream()
                        .anyMatch(call -> code.contains(call.getKey().span())
                                && call.getValue().callee().filter(claiming).isPresent());
    }

    /** Whether a value is the epoch that an implementation in memory hands out. Its finding stands for that value. */
    public boolean isIssuedInMemory(SourceFile file, Span value) {
        for (ClaimImplementations.Implementation found : ClaimImplementations.in(module, file)) {
            MethodState body =
                    summaries.body(module.methods().callee(found.holder())).orElse(null);
            if (body == null
                    || module.methods().externalArbiter(found.claim()).isPresent()
                    || mayClaim(body, found.code())) {
                continue;
            }
            ClaimSubstitute substitute = new ClaimSubstitute(body, found, summaries);
            if (substitute.returns(value) && substitute.mayKeepJobsInMemory(hasTickets())) {
                return true;
            }
        }
        return false;
    }

    private boolean hasTickets() {
        return declarations.claims().stream().anyMatch(ClaimTable::hasTicket);
    }

    private void checkSubstitute(MethodState body, Span code, String subject, ClaimSubstitute substitute) {
        if (substitute.returnsNoJob()) {
            return;
        }
        if (!substitute.mayKeepJobsInMemory(hasTickets())) {
            reportNoClaim(body, code, subject);
            return;
        }
        body.report(
                Rule.UnverifiableEpoch,
                code,
                subject + " uses no database, so its epochs are not known to fence a write.",
                "If only tests use it, move it to the test sources. Otherwise name its source in @ClaimStatement(externalArbiter = \"...\").");
    }

    private static void reportNoClaim(MethodState body, Span at, String subject) {
        body.report(
                Rule.UnfencedClaim,
                at,
                subject + " claims nothing, so a stale worker could call it to get the newest epoch.",
                "Return the epoch from the statement that takes the lease. If a lock service or stored routine issues it, declare that with @ClaimStatement(externalArbiter = \"...\").");
    }

    private boolean mayClaim(Callee callee) {
        return callee.claims()
                || summaries
                        .body(callee)
                        .map(this::mayClaim)
                        .orElseGet(() -> module.methods().declaration(callee).isPresent() && hasClaimingSql(callee));
    }

    /**
     * Whether a method without a body may claim. Under javac, its statement may be in a mapper file that is not read.
     */
    private boolean hasClaimingSql(Callee callee) {
        List<SqlUse> statements = declared.uses(callee);
        if (!statements.isEmpty()) {
            return mayClaim(statements);
        }
        List<Member> bodies = module.methods().bodies(callee);
        return bodies.isEmpty()
                ? !isDerivedQuery(callee)
                : bodies.stream().map(each -> module.methods().callee(each)).anyMatch(claiming);
    }

    /** A repository derives only a query from a name such as {@code findById}. A mapper may have any SQL for it. */
    private boolean isDerivedQuery(Callee callee) {
        if (!QueryResults.isQuery(callee.name())) {
            return false;
        }
        boolean isOfRepository =
                new Repositories(module).entity(StaticType.of(callee.owner())).isPresent();
        return isOfRepository
                && module.methods()
                        .signature(callee)
                        .filter(each -> new MapperInterfaces(module).isMapper(each.in()))
                        .isEmpty();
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
