package dev.fencing.code;

import dev.fencing.code.checks.Focus;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.survey.JobSurvey;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.rule.CallPaths;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.EntryPoint;
import dev.fencing.rule.FenceChoice;
import dev.fencing.rule.Finding;
import dev.fencing.rule.check.SqlChecker;
import dev.fencing.table.Declarations;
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
            Module sources, Declarations declarations, SqlChecker sql, Surroundings surroundings, LocalDate today) {
        this.checker = JavaChecker.inProject(sources, declarations, sql, surroundings, today);
    }

    /** Sets up the analyses of a module, which a later checker with the same protocols takes over. */
    public static void followLocks(
            Module sources, Declarations declarations, SqlChecker sql, Surroundings surroundings, LocalDate today) {
        JavaChecker.inProject(sources, declarations, sql, surroundings, today);
    }

    /** Passes what is being done to {@code progress}, whenever that changes within the check of one file. */
    public void reportTo(Consumer<String> progress) {
        checker.files().reportTo(progress);
    }

    /** Skips the files outside a focus. Call it before any file is checked. */
    public void limitTo(Focus focus) {
        checker.limitTo(focus);
    }

    /** Returns the focus for a further check of some members. Call it after all files have been checked. */
    public Focus focusOn(List<Member> members) {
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
    public List<EntryPoint> entryPoints() {
        return checker.entryPoints();
    }
}
