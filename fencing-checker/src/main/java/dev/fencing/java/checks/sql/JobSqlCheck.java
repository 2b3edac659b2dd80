package dev.fencing.java.checks.sql;

import dev.fencing.finding.Bindings;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Notation;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.flow.models.orm.EntityNamePlaceholder;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.paths.OpenType;
import dev.fencing.java.jobs.paths.PathWrite;
import dev.fencing.java.jobs.paths.WrittenObjects;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.reporting.file.FileWrites;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.sql.proof.fence.KeptEpoch;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.check.JobStatements;
import java.util.List;
import java.util.Optional;

/**
 * Checks SQL that may rely on its thread's job for the fence. A statement that would be accepted in a job is no finding
 * here: it becomes a write whose paths {@code PathCheck} judges.
 */
public record JobSqlCheck(OrmAnalysis orm, BoundStatementCheck sql, FileFindings findings, FileWrites writes) {

    /** Returns the findings that no caller can remove, and records the other writes. */
    public CheckResult check(
            MethodState body, SqlUse use, Alternative text, Notation notation, boolean knownTableOnly) {
        JobStatements statements = new JobStatements(orm.declarations());
        CheckResult alone = sql.of(body, use, text, notation, knownTableOnly);
        if (BoundStatementCheck.replacesDelete(body, use)
                && !alone.isAccepted()
                && alone.sites().stream().allMatch(site -> isOwnTable(body, Names.table(site.table())))
                && keepsOwnEpochs(body, text)) {
            // It runs only where code deletes the entity, and that call is judged by who makes it.
            return CheckResult.empty();
        }
        if (use.is(SqlUse.Trait.CHECKED_ELSEWHERE) && orm.hasTransactionFence() && isNamedQuery(use)) {
            statements
                    .fenced(sql.inJob().check(body, use, text.atUse(), notation, Bindings.unknown()))
                    .forEach(site -> record(body, use, site, Optional.empty(), Optional.empty(), text));
        }
        alone.sites().stream()
                .filter(site -> new NonJobWriters(body.module()).allow(body, use, site))
                .forEach(site -> ofNonJobWriter(use, site, digest(use, text)));
        if (!statements.needsJob(alone) || hasAllowance(text, alone)) {
            return alone;
        }
        CheckResult inJob = sql.inJob().of(body, use, text, notation, knownTableOnly);
        List<WriteSite> fenced = statements.fenced(inJob);
        if (use.is(SqlUse.Trait.RUN_BY_PROVIDER)) {
            // It replaces a statement that the provider would generate, and the callers of that one are checked.
            return fenced.stream().allMatch(site -> isOwnTable(body, Names.table(site.table())))
                    ? statements.without(inJob, fenced)
                    : alone;
        } else if (writes.at(use.at()).isEmpty()) {
            // A named query is a write where it is prepared.
            return use.is(SqlUse.Trait.BOUND_ELSEWHERE) ? statements.without(inJob, fenced) : alone;
        }
        fenced.forEach(site -> record(
                body,
                use,
                site,
                alone.findings().stream()
                        .filter(each ->
                                each.table().filter(site.table()::equals).isPresent())
                        .findFirst(),
                digest(use, text),
                text));
        return statements.without(inJob, fenced);
    }

    /** Records a write that is already listed, because no background work may reach it. */
    public void ofNonJobWriter(SqlUse use, WriteSite site, Optional<StatementDigest> digest) {
        writes.at(use.at())
                .ifPresent(at -> table(site)
                        .ifPresent(table -> writes.add(
                                at.member(),
                                new PathWrite(
                                        at.at(),
                                        writes.reach(at, table).coveredByOwnObject(),
                                        Rule.UnfencedWrite,
                                        subject(use, site),
                                        Optional.empty(),
                                        Optional.empty(),
                                        digest,
                                        site.indirection(),
                                        digest.stream().toList()))));
    }

    private void record(
            MethodState body,
            SqlUse use,
            WriteSite site,
            Optional<Finding> alone,
            Optional<StatementDigest> digest,
            Alternative text) {
        Mention at = writes.at(use.at()).orElseThrow();
        // Only the repository that is called tells which entity #{#entityName} stands for.
        Optional<OpenType> open = Optional.of(new EntityNamePlaceholder(body.module())
                        .targets(use.text(), body.place()).stream()
                                .filter(entity -> table(site)
                                        .filter(orm.entities().ofBulkDelete(entity)::contains)
                                        .isPresent())
                                .toList())
                .filter(entities -> !entities.isEmpty() && site.indirection().isEmpty())
                .map(entities -> new WrittenObjects(orm.graph()).saved(at.member(), at.at(), entities));
        table(site)
                .ifPresent(table -> writes.add(
                        at.member(),
                        new PathWrite(
                                at.at(),
                                writes.reach(at, table).of(open),
                                alone.map(Finding::rule)
                                        .filter(Rule.IndirectWrite::equals)
                                        .orElse(Rule.UnfencedWrite),
                                subject(use, site),
                                Optional.of(site),
                                alone,
                                digest,
                                site.indirection(),
                                digest(use, text).stream().toList())));
    }

    private Optional<StatementDigest> digest(SqlUse use, Alternative text) {
        return use.generated().isPresent()
                ? Optional.empty()
                : Optional.of(orm.graph().module().sql().parse(text.atUse()).digest());
    }

    private boolean hasAllowance(Alternative text, CheckResult alone) {
        return text.constants().stream()
                .flatMap(name -> findings.ofField(name).stream())
                .anyMatch(allowance -> alone.findings().stream()
                        .flatMap(each -> each.table().stream())
                        .anyMatch(table -> allowance.covers(Names.table(table))));
    }

    private boolean isNamedQuery(SqlUse use) {
        return writes.at(use.at())
                .filter(at -> {
                    TypedBody body = orm.graph().body(at.member());
                    return at.at() instanceof Expression.Call call
                            && body.operations(call).contains(new Operation.PreparesNamed());
                })
                .isPresent();
    }

    /** Whether SQL writes only the entity's own tables, which have an epoch column, and leaves that as it is. */
    private boolean keepsOwnEpochs(MethodState body, Alternative text) {
        List<Write> all = body.module().sql().parse(text.atUse()).writes();
        for (Write write : all) {
            Optional<FencedTable> table =
                    Target.tableOf(write).flatMap(orm.declarations()::fenced).filter(FencedTable::hasEpochColumn);
            if (table.isEmpty()
                    || !isOwnTable(body, table.get().name())
                    || !(write instanceof Write.UpdateOrDelete change && KeptEpoch.holds(change, table.get()))) {
                return false;
            }
        }
        return !all.isEmpty() && !text.atUse().hasHoles();
    }

    private boolean isOwnTable(MethodState body, TableName table) {
        return Entities.of(body.module()).of(body.place().className()).stream()
                .flatMap(entity -> entity.tables().stream())
                .anyMatch(table::matches);
    }

    private Optional<FencedTable> table(WriteSite site) {
        return orm.declarations().fenced(Names.table(site.table()));
    }

    private static String subject(SqlUse use, WriteSite site) {
        return "This " + (use.generated().isPresent() ? "call" : site.kind()) + " writes";
    }
}
