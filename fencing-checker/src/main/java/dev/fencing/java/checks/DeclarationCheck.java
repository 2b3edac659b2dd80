package dev.fencing.java.checks;

import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.declarations.MappedTables;
import dev.fencing.java.program.declarations.TableDeclarations;
import dev.fencing.java.program.mapping.EntityTables;
import dev.fencing.java.program.mapping.EntityTables.Renamed;
import dev.fencing.java.program.resolve.BuildVisibility;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.reporting.file.MethodWrites;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reports the annotations that look like protection, but give none. */
record DeclarationCheck(
        ProgramIndex module, Declarations declarations, MethodSummaries summaries, MethodWrites writes) {

    void check(SourceFile file, List<MethodState> bodies, FileFindings findings) {
        for (MethodState body : bodies) {
            body.place()
                    .method()
                    .flatMap(method -> body.names().ours(method.annotations(), "ClaimStatement"))
                    .ifPresent(claim -> new Budget().attempt(() -> checkClaim(body, claim, findings)));
        }
        checkRequests(file, findings);
        // Only the migrations and the other modules show whether a naming strategy explains the difference.
        if (BuildVisibility.of(module) == BuildVisibility.WHOLE_BUILD) {
            new Budget().attempt(() -> bodies.forEach(body -> checkMappedNames(body, findings)));
            Stream.concat(
                            Known.in(file).stream().flatMap(type -> MappedTables.mistakeOf(module, type).stream()),
                            TableDeclarations.ofAbsentTables(module, file))
                    .map(each -> new Problem(Rule.IneffectiveDeclaration, each.at(), each.message(), each.fix()))
                    .forEach(problem -> findings.put(problem.in(file)));
        }
    }

    private void checkRequests(SourceFile file, FileFindings findings) {
        String message = "requestsMayWrite needs Fence.TRANSACTION, because a request has no epoch for the predicate.";
        String fix = "Add fence = Fence.TRANSACTION, if that table is in the job's database.";
        TableDeclarations.withInvalidRequestsMayWrite(module, file)
                .forEach(each -> findings.put(new Problem(Rule.InvalidAllowance, each.span(), message, fix).in(file)));
    }

    /** A declared name may come from a naming strategy, but not if native SQL uses the name in the mapping. */
    private void checkMappedNames(MethodState body, FileFindings findings) {
        for (SqlUse use : body.uses()) {
            boolean isNative = use.isRun() && use.generated().isEmpty() && use.language() == Operation.Language.SQL;
            for (Renamed each : isNative ? EntityTables.of(module).renamed() : List.<Renamed>of()) {
                boolean writesMapped = writes.texts(use)
                        .flatMap(sql -> sql.writes().stream())
                        .flatMap(write -> Target.tableOf(write).stream())
                        .anyMatch(each.mapped()::matches);
                if (writesMapped && declarations.names().stream().noneMatch(each.mapped()::matches)) {
                    findings.put(new Problem(
                                    Rule.IneffectiveDeclaration,
                                    use.at(),
                                    "This write of " + each.mapped() + " is not checked, because its entity declares "
                                            + each.declared() + ".",
                                    "Use the table's real name in both the statement and the declaration.")
                            .in(body.file()));
                }
            }
        }
    }

    /** The result of a claim method is trusted as an epoch, but its SQL is judged only on a declared claim table. */
    private void checkClaim(MethodState body, Annotation claim, FileFindings findings) {
        boolean isExternal =
                !module.string(claim, "externalArbiter", body.place().in()).isBlank();
        boolean isRejected = findings.withAllowed()
                .anyMatch(each -> each.rule() == Rule.UnfencedClaim
                        && each.start() == claim.span().start());
        if (isExternal || isRejected) {
            return;
        }
        Callee method = module.methods().callee(body.place().member().orElseThrow());
        Set<Callee> reached = writes.reachedFrom(method);
        // Another claim method gets its own finding, and the runtime's claims need no declaration.
        boolean delegates = reached.stream().anyMatch(each -> each.claims() && !each.equals(method))
                || reached.stream()
                        .flatMap(each -> summaries.bodies(each).stream())
                        .flatMap(each -> each.calls().values().stream())
                        .anyMatch(site -> FencingRuntime.ARBITERS.contains(site.owner()));
        List<MethodWrites.Found> found = reached.stream()
                .flatMap(writes::in)
                .filter(each -> !(each.write() instanceof Write.Delete))
                .toList();
        if (delegates || found.isEmpty() || found.stream().anyMatch(this::mayWriteClaimTable)) {
            return;
        }
        // An entity's first name is that of its class, and its last that of Boot's naming strategy.
        List<TableName> names = found.get(0).tables();
        String table = names.get(names.size() - 1).toString();
        findings.put(new Problem(
                        Rule.IneffectiveDeclaration,
                        claim.span(),
                        "This @ClaimStatement writes " + table
                                + ", which no @ClaimTable declares, so nothing checks that it raises the epoch.",
                        "Declare @ClaimTable(\"" + table
                                + "\"), with the names of its columns. If a lock service or stored routine issues the epoch, use @ClaimStatement(externalArbiter = \"…\").")
                .in(body.file()));
    }

    private boolean mayWriteClaimTable(MethodWrites.Found write) {
        return write.tables().isEmpty()
                || write.tables().stream()
                        .anyMatch(each -> declarations.claim(each).isPresent());
    }
}
