package dev.fencing.code.checks;

import dev.fencing.code.checks.claims.CarriedEpochs;
import dev.fencing.code.checks.claims.ClaimMethodCheck;
import dev.fencing.code.checks.claims.FetchedClaimCheck;
import dev.fencing.code.checks.claims.PresentedEpochs;
import dev.fencing.code.checks.claims.SharedClaimCheck;
import dev.fencing.code.checks.entities.ChangeCheck;
import dev.fencing.code.checks.entities.EntityCheck;
import dev.fencing.code.checks.entities.JobFence;
import dev.fencing.code.checks.entities.OrmWrites;
import dev.fencing.code.checks.entities.SaveCheck;
import dev.fencing.code.checks.file.DeclaredSql;
import dev.fencing.code.checks.file.EvaluatedMember;
import dev.fencing.code.checks.file.FileFindings;
import dev.fencing.code.checks.file.FileWrites;
import dev.fencing.code.checks.results.ResultCheck;
import dev.fencing.code.checks.results.StaleInputCheck;
import dev.fencing.code.checks.results.TestedWriteCheck;
import dev.fencing.code.checks.results.UnlockedReadCheck;
import dev.fencing.code.checks.sql.ComputedNames;
import dev.fencing.code.checks.sql.EpochCheck;
import dev.fencing.code.checks.sql.FencedTransactions;
import dev.fencing.code.checks.sql.MessageStrings;
import dev.fencing.code.checks.sql.MissingConstants;
import dev.fencing.code.checks.sql.NonJobWriters;
import dev.fencing.code.checks.sql.SqlCheck;
import dev.fencing.code.checks.sql.TemplateSites;
import dev.fencing.code.checks.sql.ThreadSql;
import dev.fencing.code.dataflow.Invocations;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.library.FencingRuntime;
import dev.fencing.code.library.Operation;
import dev.fencing.code.models.mybatis.InheritedWrites;
import dev.fencing.code.models.mybatis.MapperScripts;
import dev.fencing.code.models.orm.EntityNames;
import dev.fencing.code.models.orm.EntityQueries;
import dev.fencing.code.models.orm.ImplicitWrites;
import dev.fencing.code.paths.UnexplainedCalls;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.scope.SourceText;
import dev.fencing.code.state.Allowance;
import dev.fencing.code.state.CallSite;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.state.Problem;
import dev.fencing.code.summary.BodyCalls;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.code.summary.SqlLiterals;
import dev.fencing.code.summary.WriteClassifier;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.Bindings;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Notation;
import dev.fencing.rule.Rule;
import dev.fencing.rule.Severity;
import dev.fencing.rule.WriteContext;
import dev.fencing.rule.WriteSite;
import dev.fencing.rule.check.SqlChecker;
import dev.fencing.rule.classify.Sentences;
import dev.fencing.rule.classify.SqlShapes;
import dev.fencing.rule.message.Messages;
import dev.fencing.rule.result.ResultMerger;
import dev.fencing.rule.result.UnprovedWrites;
import dev.fencing.sql.SqlSource;
import dev.fencing.table.Declarations;
import dev.fencing.table.FencedTable;
import dev.fencing.table.TableName;
import dev.fencing.text.Alternative;
import dev.fencing.text.Expansion;
import dev.fencing.text.TextExpression;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Applies the rules to an evaluated member. */
public final class MemberChecker {

    private static final int SAMPLE_THRESHOLD = 8;

    private final ProgramIndex module;
    private final SourceFile file;
    private final Declarations declarations;
    private final SqlCheck findings;
    private final WriteClassifier classifier;
    private final MethodSummaries summaries;
    private final ClaimMethodCheck claimMethods;
    private final CarriedEpochs epochs;
    private final FetchedClaimCheck fetchedClaims;
    private final UnlockedReadCheck unlockedReads;
    private final TestedWriteCheck testedWrites;
    private final StaleInputCheck staleInputs;
    private final TemplateSites templates;
    private final FileFindings inFile;
    private final MessageStrings messages;
    private final SqlLiterals literals;
    private final MissingConstants missingConstants;
    private final EntityQueries queries;
    private final FencedTransactions transactions;
    private final NonJobWriters nonJobWriters;
    private final OrmWrites ormWrites;
    private final SaveCheck saves;
    private final ChangeCheck changes;
    private final JobFence jobFence;
    private final FileWrites writes;
    private final ThreadSql threadSql;

    public MemberChecker(
            ProgramIndex module,
            SourceFile file,
            Declarations declarations,
            SqlChecker checker,
            EntityQueries queries,
            MethodSummaries summaries,
            OrmAnalysis analysis,
            Map<String, List<SqlSource>> mapperSql,
            LocalDate today) {
        this.module = module;
        this.file = file;
        this.declarations = declarations;
        this.inFile = new FileFindings(module, file, declarations, today);
        this.queries = queries;
        this.transactions = new FencedTransactions(module, file);
        this.nonJobWriters = new NonJobWriters(module);
        this.writes = new FileWrites(analysis, file);
        this.ormWrites = new OrmWrites(analysis, inFile, writes);
        this.saves = new SaveCheck(analysis, inFile, writes);
        this.changes = new ChangeCheck(analysis, inFile, ormWrites);
        this.jobFence = new JobFence(analysis, writes);
        this.findings =
                new SqlCheck(module, file, declarations, checker, queries, transactions, saves, jobFence, false);
        this.threadSql = new ThreadSql(analysis, findings, inFile, writes);
        this.messages = new MessageStrings(module);
        this.literals = SqlLiterals.of(module, declarations);
        this.missingConstants = new MissingConstants(file);
        this.templates = new TemplateSites(module, checker);
        this.summaries = summaries;
        this.claimMethods = new ClaimMethodCheck(new DeclaredSql(module, mapperSql), declarations, queries, summaries);
        this.epochs = CarriedEpochs.of(module, PresentedEpochs.of(new DeclaredSql(module, mapperSql), summaries.sql()));
        this.fetchedClaims = FetchedClaimCheck.of(new DeclaredSql(module, mapperSql), summaries, epochs);
        this.unlockedReads = new UnlockedReadCheck(analysis, queries, summaries);
        this.testedWrites = new TestedWriteCheck(module, declarations, queries, mapperSql, summaries);
        this.staleInputs = new StaleInputCheck(module, declarations, summaries);
        this.classifier = summaries.sql();
    }

    public FileFindings found() {
        return inFile;
    }

    public FileWrites writes() {
        return writes;
    }

    /** Runs the checks that look at the whole file. */
    public void checkFile(List<MethodState> bodies, UnexplainedCalls unexplained) {
        changes.checkFile(file);
        unexplained.in(file, () -> statements(bodies)).forEach(ormWrites::possible);
        transactions.earlyCommits(bodies).forEach(inFile::put);
        file.types()
                .forEach(type -> nonJobWriters
                        .validate(new ProgramIndex.Known(file, type), declarations)
                        .forEach(inFile::put));
    }

    public static UnexplainedCalls.Statements statements(List<MethodState> bodies) {
        UnexplainedCalls.Statements found = new UnexplainedCalls.Statements();
        for (MethodState body : bodies) {
            Set<SqlUse> fetched = body.calls().keySet().stream()
                    .flatMap(call -> body.executedBy(call).stream())
                    .filter(each -> each.outcome() == Operation.Outcome.ROWS)
                    .map(MethodState.Execution::use)
                    .collect(Collectors.toSet());
            for (SqlUse use : body.uses()) {
                if (use.isRun()
                        || Expansion.strings(use.text()).limit(SAMPLE_THRESHOLD).anyMatch(SqlShapes::hasTarget)) {
                    found.all().add(use.at().end());
                    if (!fetched.contains(use)) {
                        found.waiting().add(use.at().end());
                    }
                }
            }
        }
        return found;
    }

    /** A fenced transaction throws when the claim is lost, so only an epoch predicate makes a result significant. */
    private boolean isFencedByTransaction(CallSite call, Span at) {
        return call.callee()
                .filter(Callee::isFencedWrite)
                .filter(any -> transactions.covers(at) || jobFence.reliesOnJob(at))
                .filter(callee -> {
                    List<String> named = callee.fencedTables().orElseThrow();
                    List<FencedTable> tables = named.isEmpty()
                            ? declarations.fenced()
                            : named.stream()
                                    .flatMap(name -> declarations.fenced(Names.table(name)).stream())
                                    .toList();
                    return tables.stream().noneMatch(FencedTable::hasEpochColumn)
                            || (!FencingRuntime.ANSWERS.contains(callee.result()) && !summaries.mayWrite(callee));
                })
                .isPresent();
    }

    public void check(EvaluatedMember member) {
        ComputedNames names = new ComputedNames(member.seekingNames(), findings, templates);
        member.bodies().forEach(body -> check(member.member(), body, names));
    }

    private void check(Member member, MethodState body, ComputedNames names) {
        new EntityCheck(module, declarations).updates(body);
        Set<SqlUse> counted = new HashSet<>();
        for (SqlUse use : body.uses()) {
            Optional<WriteSite> byRecord = nonJobWriters.recordWrite(body, use, declarations);
            byRecord.ifPresent(inFile::add);
            byRecord.ifPresent(site -> threadSql.ofNonJobWriter(use, site, Optional.empty()));
            if (byRecord.isEmpty()
                    && !isLeftToCallers(body, use)
                    && !isGeneratedText(use)
                    && !saves.accepts(use)
                    && !isOfInheritingMapper(body, use)
                    && use(body, use, names)) {
                counted.add(use);
            }
        }
        body.evaluatedCalls().forEach(call -> checkTemplates(body, call, names));
        claimMethods.check(body, inFile);
        body.problems().addAll(unlockedReads.check(body));
        EpochCheck.check(body, epochs.passedIn(member, body), summaries, inFile);
        staleInputs.check(body);
        if (!new SharedClaimCheck(body, summaries).check()) {
            fetchedClaims.check(member, body);
        }
        body.problems()
                .addAll(ResultCheck.check(
                        body,
                        new BodyCalls(body, summaries, counted::contains, this::isFencedByTransaction),
                        testedWrites,
                        claimMethods.lastAcknowledgements()));
        for (Problem problem : body.problems()) {
            boolean elsewhere = problem.query().filter(this::readsOtherTables).isPresent();
            boolean unconcerned =
                    problem.rule() == Rule.UnparsableSql && !mentionsTable(SourceText.compact(file, problem.at()));
            boolean needsNoCount = problem.rule() == Rule.FencedResultIgnored
                    && body.code().isEmpty()
                    && claimMethods.lastAcknowledgements().isAt(body, problem.at());
            if (elsewhere || unconcerned || needsNoCount) {
                continue;
            }
            inFile.add(body.place(), problem);
        }
    }

    private boolean isLeftToCallers(MethodState body, SqlUse use) {
        return use.isUnfinished()
                && body.place()
                        .member()
                        .filter(helper -> Invocations.leavesStatementToCallers(module, helper))
                        .isPresent();
    }

    /** Each call of a generic mapper's default method is checked as a write of its receiver's table. */
    private boolean isOfInheritingMapper(MethodState body, SqlUse use) {
        return use.generated().isPresent()
                && ImplicitWrites.table(use).isEmpty()
                && body.types().syntax().calls().stream()
                        .anyMatch(call -> call.span().equals(use.at())
                                && new InheritedWrites(module).isLeftToCallers(body, call));
    }

    /** Markup and messages can have very many values. Unless one is like a write, they are not worth parsing. */
    private boolean isGeneratedText(SqlUse use) {
        if (use.isRun()) {
            return false;
        }
        List<String> values = Expansion.strings(use.text()).toList();
        return values.size() > SAMPLE_THRESHOLD && values.stream().noneMatch(literals::looksLikeSql);
    }

    /** Whether all of a query is known, and a declared table is not in it. */
    private boolean readsOtherTables(TextExpression query) {
        return Expansion.of(query).stream()
                .allMatch(each ->
                        !each.atUse().hasHoles() && !mentionsTable(each.atUse().text()));
    }

    private boolean mentionsTable(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        return declarations.names().stream().map(TableName::name).anyMatch(lower::contains);
    }

    /** Checks one use of SQL, and returns whether its update count must be tested. */
    private boolean use(MethodState body, SqlUse use, ComputedNames names) {
        boolean accepted = true;
        boolean counts = false;
        boolean leftToCallers = body.place()
                .method()
                .filter(method -> templates.isLeftToCallers(body.place().in(), method, use.text(), use.isRun()))
                .isPresent();
        // A sample is enough to show a violation. Only a proof needs every value.
        List<Alternative> sample = Expansion.of(use.text());
        boolean violated = sample.size() > SAMPLE_THRESHOLD
                && sample.stream()
                        .limit(SAMPLE_THRESHOLD)
                        .anyMatch(each -> use.isRun()
                                && !each.atUse().hasHoles()
                                && threadSql
                                        .check(body, use, each, MapperScripts.notation(each, use.language()), false)
                                        .findings()
                                        .stream()
                                        .anyMatch(found -> found.rule().defaultSeverity() == Severity.ERROR
                                                && !Messages.isIncomplete(found)));
        Expansion.Values values = violated ? new Expansion.Values(sample, true) : Expansion.all(use.text());
        if (!values.complete()) {
            use.mark(SqlUse.Trait.INCOMPLETE);
        }
        List<Alternative> texts = values.alternatives().stream()
                .flatMap(each -> new EntityNames(module).filledIn(each, body.place()).stream())
                .toList();
        if (use.isRun()
                && use.is(SqlUse.Trait.CHECKED_ELSEWHERE)
                && texts.stream().anyMatch(each -> messages.has(each, body))) {
            use.unmark(SqlUse.Trait.CHECKED_ELSEWHERE);
        }
        boolean isMessage = use.is(SqlUse.Trait.MESSAGE)
                || (!use.isRun()
                        && texts.stream()
                                .anyMatch(each ->
                                        Sentences.isSentence(module.sql().parse(each.atUse()))));
        for (Alternative each : texts) {
            if (each.isUnknown()) {
                if (!use.is(SqlUse.Trait.CHECKED_ELSEWHERE)) {
                    unknown(body, use, each);
                }
                continue;
            }
            boolean isProse = isMessage && !SqlShapes.hasClause(each.atUse().text());
            if (isProse || (leftToCallers && !each.parameters().isEmpty())) {
                continue;
            }
            boolean acceptedElsewhere = isAcceptedElsewhere(body, use, each);
            if (use.is(SqlUse.Trait.FROM_SUBCLASSES) && !acceptedElsewhere) {
                unknown(body, use, each);
            }
            accepted &= text(body, use, each, false, names) && acceptedElsewhere;
            if (accepted
                    && !counts
                    && (use.is(SqlUse.Trait.COUNTED) || !use.discardedCounts().isEmpty())) {
                WriteContext context = findings.context(body, use);
                counts = classifier.matters(use, each, context, queries.inEntities(context));
            }
        }
        if (accepted
                && use.isRun()
                && use.is(SqlUse.Trait.INCOMPLETE)
                && !use.is(SqlUse.Trait.CHECKED_ELSEWHERE)
                && texts.stream()
                        .noneMatch(each -> each.atUse().hasHoles()
                                || SqlShapes.hasTarget(each.atUse().text()))) {
            unknown(
                    body,
                    use,
                    Expansion.of(TextExpression.hole(use.at().start())).get(0));
        }
        if (accepted && counts) {
            use.discardedCounts().forEach(at -> body.problems().add(ResultCheck.discarded(at, body)));
        }
        return accepted && counts;
    }

    /** SQL is reported only at its declaration, but its update count matters here only if it was accepted there. */
    private boolean isAcceptedElsewhere(MethodState body, SqlUse use, Alternative text) {
        return !use.is(SqlUse.Trait.CHECKED_ELSEWHERE)
                || findings.check(
                                body,
                                use,
                                text.atUse(),
                                MapperScripts.notation(text, use.language()),
                                Bindings.unknown())
                        .isAccepted();
    }

    private void unknown(MethodState body, SqlUse use, Alternative text) {
        boolean given = !text.parameters().isEmpty() && body.place().given().containsAll(text.parameters());
        if (use.isRun() && !given) {
            inFile.put(new Problem(
                            Rule.UnverifiableSql,
                            use.at(),
                            "The SQL executed here is unknown, so it may write a fenced table.",
                            "Use SQL that is written in the source, or annotate the parameter with @ExecutesSql to check the callers.")
                    .in(file));
        }
    }

    /** Checks the SQL that a callee builds from the arguments of a call. */
    private void checkTemplates(MethodState body, MethodState.EvaluatedCall call, ComputedNames names) {
        Optional<Method> callee = module.methods().declaration(call.callee());
        if (callee.isEmpty() || call.arguments().isEmpty()) {
            return;
        }
        boolean isPrivate = callee.get().isPrivate();
        for (SqlUse use : templates.at(call, callee.get())) {
            use.mark(SqlUse.Trait.BOUND_ELSEWHERE);
            Expansion.of(use.text()).stream()
                    .filter(each -> isPrivate || !each.isUnknown())
                    .forEach(each -> text(body, use, each, !isPrivate, names));
        }
    }

    /**
     * Checks one SQL string and returns whether it is accepted.
     *
     * @param knownTableOnly whether an unknown table has already been reported in the callee
     */
    private boolean text(MethodState body, SqlUse use, Alternative text, boolean knownTableOnly, ComputedNames names) {
        Optional<List<Alternative>> variants = MapperScripts.of(text, use.language());
        if (variants.isEmpty()) {
            return malformed(use, text);
        }
        Notation notation = MapperScripts.notation(text, use.language());
        List<CheckResult> results = variants.get().stream()
                .map(variant -> threadSql.check(body, use, variant, notation, knownTableOnly))
                .toList();
        CheckResult merged = MapperScripts.merged(text, results);
        CheckResult found = merged.findings().stream().anyMatch(Messages::isIncomplete) && use.hasSeveralValues()
                ? ResultMerger.withoutIncomplete(merged)
                : merged;
        if (use.generated().isEmpty()
                && !found.findings().isEmpty()
                && found.findings().stream().allMatch(each -> each.rule() == Rule.UnverifiableWrite)
                && (jobFence.isFencedForAnyTable(use, text.atUse().text()) || names.areOtherTables(use))) {
            found.findings().forEach(finding -> inFile.addRuledOut(body.place(), text.constants(), finding));
            return false;
        }
        Map<String, Allowance> allowed = new HashMap<>();
        for (Finding finding : found.findings()) {
            missingConstants
                    .report(finding, use, text)
                    .flatMap(reported -> inFile.add(body.place(), use, text.constants(), reported))
                    .ifPresent(allowance -> allowed.put(finding.table().orElse(""), allowance));
        }
        for (WriteSite each : found.sites()) {
            WriteSite site = Optional.ofNullable(allowed.get(each.table()))
                    .filter(allowance -> each.status() == WriteSite.Status.VIOLATING)
                    .map(allowance -> each.allowed(allowance.reason()))
                    .orElse(each);
            inFile.add(site);
        }
        return UnprovedWrites.countMatters(found);
    }

    /** Reports a script that cannot be parsed. */
    private boolean malformed(SqlUse use, Alternative text) {
        if (!mentionsTable(text.atUse().text())) {
            return true;
        }
        inFile.put(new Problem(
                        Rule.UnparsableSql,
                        use.at(),
                        "This <script> names a protected table but is not well-formed XML.",
                        "Close each element, and write &lt; and &amp; for < and & outside of <![CDATA[ ]]>.")
                .in(file));
        return false;
    }
}
