package dev.fencing.java.checks;

import dev.fencing.finding.Bindings;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.WriteContext;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.checks.entities.SaveCheck;
import dev.fencing.java.checks.results.IgnoredResultCheck;
import dev.fencing.java.checks.sql.BoundStatementCheck;
import dev.fencing.java.checks.sql.ComputedNames;
import dev.fencing.java.checks.sql.JobSqlCheck;
import dev.fencing.java.checks.sql.MessageStrings;
import dev.fencing.java.checks.sql.NonJobWriters;
import dev.fencing.java.checks.sql.TemplateSites;
import dev.fencing.java.flow.evaluation.InvocationEvaluator;
import dev.fencing.java.flow.models.mybatis.InheritedWrites;
import dev.fencing.java.flow.models.mybatis.MapperScripts;
import dev.fencing.java.flow.models.orm.EntityNamePlaceholder;
import dev.fencing.java.flow.models.orm.ImplicitWrites;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.summaries.SqlLiterals;
import dev.fencing.java.jobs.summaries.WriteClassifier;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.reporting.file.EvaluatedMember;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.classify.Sentences;
import dev.fencing.sqlrules.classify.SqlShapes;
import dev.fencing.sqlrules.message.Messages;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Selects the SQL strings of a body that are checked there, and passes their possible values to
 * {@link SqlVariantRecorder}.
 */
final class SqlUseSelector {
    /** The number of values of a string that are tried before all are expanded. */
    static final int SAMPLE_THRESHOLD = 8;

    private final ProgramContext program;
    private final ProgramIndex module;
    private final WriteClassifier classifier;
    private final FileFindings inFile;
    private final NonJobWriters nonJobWriters;
    private final SaveCheck saves;
    private final BoundStatementCheck sqlCheck;
    private final JobSqlCheck threadSql;
    private final MessageStrings messages;
    private final SqlLiterals literals;
    private final TemplateSites templates;
    private final SqlVariantRecorder textChecker;

    SqlUseSelector(ProgramContext program, FileContext context, SqlRules checker) {
        this.program = program;
        this.module = program.module();
        this.classifier = program.summaries().sql();
        this.inFile = context.findings();
        this.nonJobWriters = context.nonJobWriters();
        this.saves = new SaveCheck(program.orm(), inFile, context.writes());
        this.sqlCheck = new BoundStatementCheck(
                module,
                context.file(),
                program.declarations(),
                checker,
                program.queries(),
                context.transactions(),
                saves,
                context.jobFence(),
                program.claims(),
                false);
        this.threadSql = new JobSqlCheck(program.orm(), sqlCheck, inFile, context.writes());
        this.messages = new MessageStrings(module);
        this.literals = SqlLiterals.of(module, program.declarations());
        this.templates = new TemplateSites(module, checker);
        this.textChecker = new SqlVariantRecorder(program, context, threadSql);
    }

    ComputedNames computedNames(EvaluatedMember member) {
        return new ComputedNames(member.seekingNames(), sqlCheck, templates);
    }

    /** Checks the SQL of a body, and returns the uses whose update count must be tested. */
    Set<SqlUse> check(MethodState body, ComputedNames names) {
        Set<SqlUse> counted = new HashSet<>();
        for (SqlUse use : body.uses()) {
            Optional<WriteSite> byRecord = nonJobWriters.recordWrite(body, use, program.declarations());
            byRecord.ifPresent(inFile::add);
            byRecord.ifPresent(site -> threadSql.ofNonJobWriter(use, site, Optional.empty()));
            if (byRecord.isEmpty()
                    && !isLeftToCallers(body, use)
                    && !isGeneratedText(use)
                    && !saves.accepts(use)
                    && !isOfInheritingMapper(body, use)
                    && checkUse(body, use, names)) {
                counted.add(use);
            }
        }
        body.evaluatedCalls().forEach(call -> checkTemplates(body, call, names));
        return counted;
    }

    private boolean isLeftToCallers(MethodState body, SqlUse use) {
        return use.isUnfinished()
                && body.place()
                        .member()
                        .filter(helper -> InvocationEvaluator.leavesStatementToCallers(module, helper))
                        .isPresent();
    }

    /** Each call of a generic mapper's default method is checked as a write of its receiver's table. */
    private boolean isOfInheritingMapper(MethodState body, SqlUse use) {
        return use.generated().isPresent()
                && ImplicitWrites.table(use).isEmpty()
                && body.syntax().calls().stream()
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

    /** Checks one use of SQL, and returns whether its update count must be tested. */
    private boolean checkUse(MethodState body, SqlUse use, ComputedNames names) {
        boolean accepted = true;
        boolean counts = false;
        boolean leftToCallers = body.place()
                .method()
                .filter(method -> templates.isLeftToCallers(body.place().in(), method, use.text(), use.isRun()))
                .isPresent();
        // A sample is enough to show a violation. Only a proof needs every value.
        List<Alternative> sample = Expansion.of(use.text());
        boolean violated = sample.size() > SAMPLE_THRESHOLD
                && sample.stream().limit(SAMPLE_THRESHOLD).anyMatch(each -> showsError(body, use, each));
        Expansion.Values values = violated ? new Expansion.Values(sample, true) : Expansion.all(use.text());
        if (!values.complete()) {
            use.mark(SqlUse.Trait.INCOMPLETE);
        }
        List<Alternative> texts = values.alternatives().stream()
                .flatMap(each -> new EntityNamePlaceholder(module).filledIn(each, body.place()).stream())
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
                    textChecker.reportUnknown(body, use, each);
                }
                continue;
            }
            boolean isProse = isMessage && !SqlShapes.hasClause(each.atUse().text());
            if (isProse || (leftToCallers && !each.parameters().isEmpty())) {
                continue;
            }
            boolean acceptedElsewhere = isAcceptedElsewhere(body, use, each);
            if (use.is(SqlUse.Trait.FROM_SUBCLASSES) && !acceptedElsewhere) {
                textChecker.reportUnknown(body, use, each);
            }
            accepted &= textChecker.check(body, use, each, false, names) && acceptedElsewhere;
            if (accepted
                    && !counts
                    && (use.is(SqlUse.Trait.COUNTED) || !use.discardedCounts().isEmpty())) {
                WriteContext context = sqlCheck.context(body, use);
                counts =
                        classifier.matters(use, each, context, program.queries().inEntities(context));
            }
        }
        if (accepted
                && use.isRun()
                && use.is(SqlUse.Trait.INCOMPLETE)
                && !use.is(SqlUse.Trait.CHECKED_ELSEWHERE)
                && texts.stream()
                        .noneMatch(each -> each.atUse().hasHoles()
                                || SqlShapes.hasTarget(each.atUse().text()))) {
            textChecker.reportUnknown(
                    body,
                    use,
                    Expansion.of(TextExpression.hole(use.at().start())).get(0));
        }
        if (accepted && counts) {
            use.discardedCounts().forEach(at -> body.problems().add(IgnoredResultCheck.discarded(at, body)));
        }
        return accepted && counts;
    }

    private boolean showsError(MethodState body, SqlUse use, Alternative text) {
        if (!use.isRun() || text.atUse().hasHoles()) {
            return false;
        }
        CheckResult result = threadSql.check(body, use, text, MapperScripts.notation(text, use.language()), false);
        return result.findings().stream()
                .anyMatch(found -> found.rule().rejectsStatement() && !Messages.isIncomplete(found));
    }

    /** SQL is reported only at its declaration, but its update count matters here only if it was accepted there. */
    private boolean isAcceptedElsewhere(MethodState body, SqlUse use, Alternative text) {
        return !use.is(SqlUse.Trait.CHECKED_ELSEWHERE)
                || sqlCheck.check(
                                body,
                                use,
                                text.atUse(),
                                MapperScripts.notation(text, use.language()),
                                Bindings.unknown())
                        .isAccepted();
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
                    .forEach(each -> textChecker.check(body, use, each, !isPrivate, names));
        }
    }
}
