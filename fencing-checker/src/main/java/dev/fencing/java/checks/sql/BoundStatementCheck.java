package dev.fencing.java.checks.sql;

import dev.fencing.finding.Bindings;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.JavaPlace;
import dev.fencing.finding.Notation;
import dev.fencing.finding.Provenance;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteContext;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.checks.entities.JobFence;
import dev.fencing.java.checks.entities.SaveCheck;
import dev.fencing.java.checks.epochs.EpochArgumentCheck;
import dev.fencing.java.checks.epochs.EpochOrigins;
import dev.fencing.java.claims.ClaimAnalysis;
import dev.fencing.java.flow.models.builders.BuilderAdvice;
import dev.fencing.java.flow.models.mybatis.MapperScripts;
import dev.fencing.java.flow.models.orm.EntityQueries;
import dev.fencing.java.flow.queries.StatementParameters;
import dev.fencing.java.flow.state.EnclosingMember;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Permissions;
import dev.fencing.java.jobs.summaries.StatementContext;
import dev.fencing.java.libraries.Library;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.reporting.earlier.EarlierMakers;
import dev.fencing.java.reporting.earlier.EarlierWrappers;
import dev.fencing.java.reporting.file.BoundTickets;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.check.JobStatements;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.fix.RepeatedWrites;
import dev.fencing.sqlrules.message.CallerFixes;
import dev.fencing.sqlrules.message.Messages;
import dev.fencing.sqlrules.parse.BindParameters;
import dev.fencing.sqlrules.parse.ParsedSql;
import dev.fencing.sqlrules.result.ResultFilters;
import dev.fencing.sqlrules.result.UnprovedWrites;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks one SQL string with its bindings, and positions the findings in the Java source.
 *
 * @param assumesJob whether the string is checked as if a fenced job ran it
 */
public record BoundStatementCheck(
        ProgramIndex module,
        SourceFile file,
        Declarations declarations,
        SqlRules checker,
        EntityQueries queries,
        FencedTransactionSql transactions,
        SaveCheck saves,
        JobFence jobFence,
        ClaimAnalysis claims,
        boolean assumesJob) {

    /** The rules that concern the statement itself, and are reported where it is written. */
    private static final Set<Rule> STATEMENT_RULES = EnumSet.of(
            Rule.MissingEpochPredicate,
            Rule.EpochNotFromClaim,
            Rule.EpochNotAdvanced,
            Rule.UnparsableSql,
            Rule.UnfencedAcknowledgement,
            Rule.RevivedJob);

    BoundStatementCheck inJob() {
        return new BoundStatementCheck(
                module, file, declarations, checker, queries, transactions, saves, jobFence, claims, true);
    }

    /**
     * Returns the findings of a SQL string at their source positions.
     *
     * @param knownTableOnly whether an unknown table has already been reported in the callee
     */
    CheckResult of(MethodState body, SqlUse use, Alternative text, Notation notation, boolean knownTableOnly) {
        List<SqlUse.Bound> others = new ArrayList<>();
        List<Optional<Span>> unknown = new ArrayList<>();
        Set<Span> epochs = new HashSet<>();
        ParsedSql atUse = module.sql().parse(text.atUse());
        Bindings bindings = (name, ordinal) -> {
            Optional<SqlUse.Bound> bound = use.bound(name, ordinal, BindParameters.in(atUse));
            if (bound.filter(each -> claims.isAssumedEpoch(each.source(), body.file(), each.at()))
                    .isPresent()) {
                return new Provenance.Claim();
            }
            if (bound.isEmpty() || bound.get().source() instanceof Provenance.Unknown) {
                unknown.add(bound.map(SqlUse.Bound::at));
            }
            bound.filter(each -> each.source() instanceof Provenance.Claim).ifPresent(each -> epochs.add(each.at()));
            if (epochs.size() > 1 && use.is(SqlUse.Trait.EPOCHS_WITH_GAPS)) {
                // The statement could store an element that is 0, while it compares another epoch.
                unknown.add(bound.map(SqlUse.Bound::at));
            }
            bound.filter(each -> each.source() instanceof Provenance.Other).ifPresent(others::add);
            return bound.map(new BoundTickets(
                            module, body.place().in(), body.place().method())::origin)
                    .orElse(new Provenance.Unknown());
        };
        CheckResult found = check(body, use, text.atUse(), notation, bindings);
        Map<Rule, Deque<Finding>> atDeclarations = new EnumMap<>(Rule.class);
        if (!text.constants().isEmpty()
                && found.findings().stream().map(Finding::rule).anyMatch(STATEMENT_RULES::contains)) {
            // All characters of a constant are mapped to the one position at which it is used. To find positions and
            // edits inside its declaration, check the string again with its characters mapped to the declaration.
            check(body, use, text.atHome(), notation, bindings)
                    .findings()
                    .forEach(each -> atDeclarations
                            .computeIfAbsent(each.rule(), rule -> new ArrayDeque<>())
                            .add(each));
        }
        EpochOrigins origins = new EpochOrigins(module, body.file());
        BrokenStatementCheck broken = new BrokenStatementCheck(module, declarations, use, atUse);
        List<Finding> all = new ArrayList<>();
        for (Finding finding : found.findings()) {
            // Findings are sorted by position, so the two checks may list them in different orders. Pair them by rule.
            Finding atDeclaration = Optional.ofNullable(atDeclarations.get(finding.rule()))
                    .map(Deque::poll)
                    .orElse(finding);
            if (knownTableOnly
                    && (finding.rule() == Rule.UnverifiableWrite || finding.rule() == Rule.UnverifiableSql)) {
                continue;
            }
            boolean ofBinding = finding.rule() == Rule.EpochNotFromClaim && !others.isEmpty();
            boolean elsewhere = use.is(SqlUse.Trait.CHECKED_ELSEWHERE) && !ofBinding;
            if (elsewhere || isUnrelated(use, finding)) {
                continue;
            }
            Finding placed = STATEMENT_RULES.contains(finding.rule()) ? atDeclaration : finding;
            if (ofBinding) {
                placed = new EarlierMakers(module)
                        .addTo(
                                finding.at(
                                        others.get(0).at().start(),
                                        others.get(0).at().end()),
                                others.get(0).source(),
                                body);
            }
            if (use.is(SqlUse.Trait.RUN_BY_PROVIDER) && finding.rule() != Rule.UnfencedInsert) {
                placed = ofProvider(placed, replacesDelete(body, use));
            }
            if (use.is(SqlUse.Trait.UNKNOWN_COLUMNS) && finding.rule() == Rule.EpochNotAdvanced) {
                placed = unread(placed);
            }
            if (use.is(SqlUse.Trait.BUILT) && (STATEMENT_RULES.contains(placed.rule()) || hasSecondStep(placed))) {
                Optional<SqlUse.Bound> wrongValue = ofBinding ? Optional.of(others.get(0)) : Optional.empty();
                placed = withBuilderFix(placed, use, text.atUse().text(), body.place(), wrongValue);
            }
            if (use.is(SqlUse.Trait.POSSIBLE)) {
                placed = possible(placed, use.generated().orElseThrow());
            } else if (use.generated().isPresent()) {
                placed = generated(placed, use.generated().get(), context(body, use), body.place());
            }
            if (use.generated().isPresent() && placed.identity().statement().isPresent()) {
                placed = placed.about(placed.identity().statement().get().withoutText());
            } else if (use.is(SqlUse.Trait.OF_HELPER)
                    && placed.identity().statement().isPresent()) {
                placed = new EarlierWrappers(module).addTo(placed, body, use);
            }
            if (!placed.edits().isEmpty() && use.hasSeveralValues()) {
                // An edit for one value of the string may miss or break the others.
                placed = placed.withoutEdits();
            }
            if (!ofBinding && (STATEMENT_RULES.contains(placed.rule()) || placed.rule() == Rule.UnfencedWrite)) {
                placed = broken.withMapping(placed);
            }
            placed = saves.explain(placed, use);
            all.add(ofBinding ? origins.addTo(placed, others.get(0).at()) : placed);
        }
        // A finding about an upsert's new row must not hide a finding about its update.
        List<Finding> ofNewRows =
                all.stream().filter(each -> each.rule() == Rule.UnfencedInsert).toList();
        boolean warnsOnly = found.isAccepted() && !ofNewRows.isEmpty();
        boolean looksFenced = UnprovedWrites.looksFenced(found);
        Optional<CheckResult> cannotRun = looksFenced || warnsOnly ? broken.check(found) : Optional.empty();
        if (cannotRun.isPresent()) {
            return cannotRun.get();
        }
        if (looksFenced || (warnsOnly && atUse.writes().stream().anyMatch(BoundStatementCheck::mayUpdate))) {
            CheckResult warnings = new CheckResult(ofNewRows, List.of());
            if (use.is(SqlUse.Trait.INCOMPLETE)) {
                return UnprovedWrites.unknownSql(found).and(warnings);
            }
            if (!unknown.isEmpty() && use.needsBindings() && EpochArgumentCheck.reportsUnknown(body)) {
                return ResultFilters.map(
                                UnprovedWrites.unknownEpoch(found, bindingFix(body, use)),
                                each -> unknown.get(0)
                                        .map(at -> origins.addTo(each, at))
                                        .orElse(each))
                        .and(warnings);
            }
        }
        boolean elsewhere = all.isEmpty() && (use.is(SqlUse.Trait.MESSAGE) || use.is(SqlUse.Trait.CHECKED_ELSEWHERE));
        return new CheckResult(
                all,
                elsewhere
                        ? List.of()
                        : found.sites().stream()
                                .filter(site -> found.findings().isEmpty()
                                        || !found.findings().stream().allMatch(each -> isUnrelated(use, each)))
                                .map(site -> withKind(site, use))
                                .toList());
    }

    private static boolean mayUpdate(Write write) {
        return !(write instanceof Write.Insert insert) || insert.onExisting() instanceof Write.OnExisting.Updates;
    }

    private static WriteSite withKind(WriteSite site, SqlUse use) {
        return new WriteSite(
                site.table(),
                use.kind().orElse(site.kind()),
                site.path(),
                site.start(),
                site.status(),
                site.note(),
                site.indirection(),
                site.passesGuards(),
                site.cover(),
                use.effect().orElse(site.effect()));
    }

    /** Checks SQL with the permissions that apply at its use. */
    public CheckResult check(MethodState body, SqlUse use, SqlText text, Notation notation, Bindings bindings) {
        EnclosingMember place = body.place();
        Permissions.Rights own = body.rights(use);
        CheckResult found = check(body, own, use, text, notation, bindings);
        if (!assumesJob && !found.findings().isEmpty() && found.isAccepted() && jobFence.runsOnlyInJobs(use)) {
            return inJob().check(body, own, use, text, notation, bindings);
        }
        if (!use.is(SqlUse.Trait.RETURNED) || own.isSome() || found.findings().isEmpty()) {
            return found;
        }
        // SQL that a method only returns is executed by its callers.
        return place.member()
                .map(Permissions.of(module)::ofCallers)
                .filter(Permissions.Rights::isSome)
                .map(callers -> check(body, callers, use, text, notation, bindings))
                .orElse(found);
    }

    private CheckResult check(
            MethodState body,
            Permissions.Rights rights,
            SqlUse use,
            SqlText text,
            Notation notation,
            Bindings bindings) {
        Budget.spend(500 + 10L * text.length());
        JavaPlace declared = new JavaPlace(
                rights.permission(),
                rights.claims(),
                Permissions.of(module)
                        .mustMarkClaim(body.place().in(), body.place().method()),
                use.isRun(),
                bindings,
                StatementParameters.at(body.place()),
                context(body, use));
        JavaPlace place = assumesJob
                ? new JobStatements(declarations).inJob(declared, body.place().className())
                : declared;
        ParsedSql sql = module.sql().parse(text);
        return switch (use.language()) {
            case SQL, MAPPER -> checker.java(file.path(), sql, place, notation, MapperScripts.wordings(notation));
            case ENTITIES -> queries.check(file.path(), sql, place);
            case UNKNOWN ->
                queries.inEither(
                        file.path(),
                        sql,
                        place,
                        checker.java(file.path(), sql, place, notation, MapperScripts.wordings(notation)));
        };
    }

    public WriteContext context(MethodState body, SqlUse use) {
        // The provider runs its statements for any caller, and an open statement may store any column.
        boolean unseen = use.is(SqlUse.Trait.RUN_BY_PROVIDER) || use.is(SqlUse.Trait.UNKNOWN_COLUMNS);
        return StatementContext.of(
                body,
                use,
                new WriteContext(
                        transactions.covers(body.place(), use) || jobFence.isInJob(use),
                        use.generated().isPresent(),
                        unseen ? Map.of() : new NonJobWriters(module).at(body, use)));
    }

    /** Whether a finding is about generated SQL that cannot write a fenced table. */
    private boolean isUnrelated(SqlUse use, Finding finding) {
        if (use.generated().isEmpty() || use.isAmongAll()) {
            return false;
        }
        if (!use.among().isEmpty()) {
            return use.among().stream()
                            .allMatch(table -> declarations.fenced(table).isEmpty())
                    || use.beside().stream()
                            .anyMatch(table -> declarations.fenced(table).isPresent());
        }
        return finding.table()
                .map(table -> declarations.fenced(Names.table(table)).isEmpty())
                .orElse(queries.declarations().fenced().isEmpty());
    }

    /** Whether a write must move into a fenced method, and its statement must change too. */
    private static boolean hasSecondStep(Finding finding) {
        return finding.rule() == Rule.UnfencedWrite
                && finding.fix().usual().parts().size() > 1;
    }

    /** Rewords the fix in the API of the query builder. */
    private Finding withBuilderFix(
            Finding finding, SqlUse use, String statement, EnclosingMember place, Optional<SqlUse.Bound> wrongValue) {
        Optional<ClaimTable> jobs = finding.table().map(Names::table).flatMap(declarations::claim);
        if (jobs.isPresent()) {
            return CallerFixes.inWords(finding, jobs.get());
        }
        Optional<FencedTable> table = finding.table().map(Names::table).flatMap(declarations::fenced);
        if (table.filter(FencedTable::hasEpochColumn).isEmpty() || finding.rule() == Rule.UnparsableSql) {
            return finding;
        }
        boolean repeats = finding.fix().partFor(Fix.Caller.REPEATING_JOB).isPresent();
        BuilderAdvice advice = new BuilderAdvice(repeats ? RepeatedWrites.allowedIn(table.get()) : table.get(), place);
        if (wrongValue.isPresent()) {
            return advice.replacingValue(finding, wrongValue.get().source());
        }

        Optional<String> attribute = queries.epoch(BuilderAdvice.entity(statement));
        String written = file.written(use.at());
        String library = use.library().map(Library::name).orElse("");
        String said = advice.describe(library, statement, attribute, written);
        Fix fix = hasSecondStep(finding)
                ? Fix.of(finding.fix().parts().get(0).text()).and(Fix.Caller.ANY, said)
                : Fix.of(said);
        return finding.withFix(
                hasSecondStep(finding) ? finding.fixKind() : FixKind.OTHER,
                repeats ? fix.and(Fix.Caller.REPEATING_JOB, Messages.REENTRANT) : fix);
    }

    /** Whether SQL is that of an entity's {@code @SQLDelete}. On a collection, it would run without any call. */
    static boolean replacesDelete(MethodState body, SqlUse use) {
        return use.is(SqlUse.Trait.RUN_BY_PROVIDER)
                && body.place().in().type().annotations().stream()
                        .anyMatch(each -> each.is("SQLDelete") && each.span().contains(use.at()));
    }

    /** The provider chooses the connection and binds the parameters, so the usual advice cannot be followed. */
    private Finding ofProvider(Finding finding, boolean replacesDelete) {
        Optional<FencedTable> table = finding.table().map(Names::table).flatMap(declarations::fenced);
        if (table.filter(FencedTable::hasEpochColumn).isPresent() && finding.rule() != Rule.UnparsableSql) {
            return finding.as(Rule.UnfencedWrite)
                    .saying(
                            finding.message(),
                            replacesDelete
                                    ? "Let it write only the entity's own table, and leave out "
                                            + table.get().epochColumn()
                                            + ". A @NonJobWriter may then delete the entity."
                                    : "Hibernate cannot bind the claim's epoch, so remove this statement from the mapping. Give the entity @DynamicUpdate, and let jobs write through a @FencedWrite method.");
        }
        return finding.rule() == Rule.UnfencedWrite
                        && table.filter(each -> !each.hasEpochColumn()).isPresent()
                ? finding.advising(
                        "Move this statement from the mapping into a method, whose callers are then checked.")
                : finding.as(Rule.UnfencedWrite);
    }

    private static Finding unread(Finding finding) {
        return finding.as(Rule.UnverifiableWrite)
                .saying(
                        "The columns written to " + finding.table().orElse("a fenced table")
                                + " cannot be determined and may not include the epoch.",
                        "Set the epoch with its own set(column, value) call.");
    }

    private static Finding possible(Finding finding, String call) {
        return finding.as(Rule.UnverifiableWrite)
                .saying(
                        "The fenced table " + finding.table().orElse("") + " is passed to " + call
                                + ", which may write it in a way that cannot be checked.",
                        "Use an explicit statement in a @FencedWrite method.");
    }

    private Finding generated(Finding finding, String by, WriteContext context, EnclosingMember place) {
        String where =
                place.permission() instanceof JavaPlace.Permission.FencedWrite ? "." : " in a @FencedWrite method.";
        String table = finding.table()
                .map(name -> "The fenced table " + name + (finding.rule() == Rule.UnverifiableWrite ? " may be" : " is")
                        + " written by ")
                .orElse("A fenced table may be written by ");
        Optional<FencedTable> declared = finding.table().map(Names::table).flatMap(declarations::fenced);
        if (declared.filter(each -> !each.hasEpochColumn()).isPresent()) {
            return finding.saying(
                    table + by + ", and is not known to run in a fenced transaction.",
                    "Write it on tx.connection() of a FencedTransaction" + where);
        }
        if (declared.flatMap(each -> context.nonJobReason(each.name())).isPresent()) {
            return finding.saying(
                    table + by + ", which may write back an old epoch.",
                    "Use a statement that leaves out the epoch column.");
        }
        String message = table + by + ", whose generated SQL has no epoch predicate.";
        // A repository's derived method can itself be a non-job writer, if its callers have no epoch.
        return finding.saying(message, "Use an explicit statement with the epoch predicate" + where)
                .fixedBy(place.in().isInterface() && place.method().isEmpty() ? FixKind.TAKE_EPOCH : FixKind.OTHER);
    }

    private static String bindingFix(MethodState body, SqlUse use) {
        if (use.is(SqlUse.Trait.RUN_BY_PROVIDER)) {
            return "Use a query that binds the claim's epoch.";
        }
        return body.place().method().isEmpty()
                ? "Execute it in a @FencedWrite method of this module, and bind the claim's epoch there."
                : "Bind the claim's epoch in this method, by name or at a constant index, after any other code has bound its values.";
    }
}
