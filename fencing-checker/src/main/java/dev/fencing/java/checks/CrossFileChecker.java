package dev.fencing.java.checks;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.ReportedEntryPoint;
import dev.fencing.finding.Rule;
import dev.fencing.java.checks.jobs.JobStartCheck;
import dev.fencing.java.checks.paths.OtherDatabaseCheck;
import dev.fencing.java.checks.paths.PathCheck;
import dev.fencing.java.checks.paths.ThreadAdviceCheck;
import dev.fencing.java.checks.paths.TriggeredWriterCheck;
import dev.fencing.java.checks.paths.UnreadCodeCheck;
import dev.fencing.java.claims.ClaimTableChecks;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.jobs.paths.StoredStatements;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.tree.SourceFile;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Runs the checks of a file that follow calls into other files, such as those of the paths from jobs to writes. */
public final class CrossFileChecker {
    private final CallGraph graph;
    private final ProgramWrites writes;
    private final PathCheck pathCheck;
    private final TriggeredWriterCheck triggeredWriters;
    private final ThreadAdviceCheck threadAdvice;
    private final OtherDatabaseCheck otherDatabases;
    private final UnreadCodeCheck unreadCode;
    private final JobStartCheck jobStarts;
    private final ClaimTableChecks claimTables;
    private final boolean followsPaths;
    private final Map<String, List<ReportedEntryPoint>> entryPoints = new TreeMap<>();

    public CrossFileChecker(
            OrmAnalysis orm,
            Paths paths,
            ProgramWrites writes,
            PathCheck pathCheck,
            UnreadCodeCheck unreadCode,
            JobStartCheck jobStarts,
            ClaimTableChecks claimTables,
            boolean followsPaths) {
        this.graph = orm.graph();
        this.triggeredWriters = new TriggeredWriterCheck(orm, paths);
        this.threadAdvice = new ThreadAdviceCheck(graph, orm.scopes(), paths);
        this.otherDatabases = new OtherDatabaseCheck(orm, paths);
        this.writes = writes;
        this.pathCheck = pathCheck;
        this.unreadCode = unreadCode;
        this.jobStarts = jobStarts;
        this.claimTables = claimTables;
        this.followsPaths = followsPaths;
    }

    /** Adds its findings to those of {@link FileChecker}, and returns all of them. */
    public CheckResult check(SourceFile file, FileChecker.LocalResult local) {
        StoredStatements statements = writes.stored();
        writes.requireCollected(file);
        FileFindings findings = local.findings();
        if (followsPaths || local.callsOtherModule()) {
            entryPoints.put(file.path(), pathCheck.check(file, findings));
        }
        if (followsPaths) {
            for (Member member : graph.members(file)) {
                triggeredWriters.check(member, findings);
                threadAdvice.check(member, findings);
            }
            otherDatabases.check(file, findings);
        }
        unreadCode.check(file, findings);
        graph.members(file).stream()
                .flatMap(statements::executedIn)
                .forEach(call -> findings.withdraw(Rule.UnverifiableSql, call));
        jobStarts.check(file, findings);
        claimTables.checkWorkers(file, findings);
        return findings.result(local.allowances());
    }

    /** Whether it may report in a file that cannot write. */
    public boolean needsEveryFile() {
        return followsPaths || jobStarts.isNeeded();
    }

    /** Returns the entry points in the files that have been checked. */
    public List<ReportedEntryPoint> entryPoints() {
        return entryPoints.values().stream().flatMap(List::stream).toList();
    }
}
