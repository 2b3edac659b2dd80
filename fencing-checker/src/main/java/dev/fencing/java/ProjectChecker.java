package dev.fencing.java;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.FenceChoice;
import dev.fencing.finding.Finding;
import dev.fencing.finding.ReportedEntryPoint;
import dev.fencing.java.checks.RecheckScope;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.survey.JobSurvey;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sqlrules.check.SqlRules;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A {@link JavaChecker} that knows the other inputs of its project, and lists entry points. */
public final class ProjectChecker {

    private final JavaChecker checker;
    private @Nullable JobSurvey survey;

    public ProjectChecker(
            JavaProgram sources, Declarations declarations, SqlRules sql, ProjectInputs inputs, LocalDate today) {
        this.checker = JavaChecker.inProject(sources, declarations, sql, inputs, today);
    }

    /** Sets up the analyses of a module, which a later checker with the same protocols takes over. */
    public static void followLocks(
            JavaProgram sources, Declarations declarations, SqlRules sql, ProjectInputs inputs, LocalDate today) {
        JavaChecker.inProject(sources, declarations, sql, inputs, today);
    }

    /** Passes what is being done to {@code progress}, whenever that changes within the check of one file. */
    public void reportTo(Consumer<String> progress) {
        checker.files().reportTo(progress);
    }

    /** Skips the files outside a focus. Call it before any file is checked. */
    public void limitTo(RecheckScope focus) {
        checker.limitTo(focus);
    }

    /** Returns the focus for a further check of some members. Call it after all files have been checked. */
    public RecheckScope focusOn(List<Member> members) {
        return checker.focusOn(members);
    }

    public CheckResult check(SourceFile file) {
        return checker.check(file);
    }

    /** Returns the findings of those named writes that are reported where code runs them. */
    public Set<Finding> followed() {
        return checker.stored().followed();
    }

    /** Returns the jobs and job tables. Call it after all files have been checked. */
    public JobSurvey survey() {
        if (survey == null) {
            survey = checker.survey();
        }
        return survey;
    }

    /** Returns the paths from the jobs that run a statement of a mapper file, which writes a table. */
    public List<CallPaths.Entry> jobs(String statement, String table) {
        return checker.jobs(statement, table);
    }

    /** Fits the fix of a finding in a mapper file to the method of its statement, and to that method's callers. */
    public Finding advised(Finding finding, String statement) {
        return checker.advice().apply(finding, statement);
    }

    /** Offers a fenced transaction for the tables of some findings, where that fence suits their jobs. */
    public void offerFences(FenceChoice choice, List<Finding> findings) {
        checker.offerFences(choice, findings);
    }

    /** Returns the entry points in the files that have been checked. */
    public List<ReportedEntryPoint> entryPoints() {
        return checker.entryPoints();
    }
}
