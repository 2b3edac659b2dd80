package dev.fencing.finding;

import java.util.List;
import java.util.Optional;

/**
 * Describes the Java code at a finding or a write, so that a baseline recognises it after a refactoring.
 *
 * @param member the method or field that contains it, such as {@code Stock.reserve}
 * @param hash identifies what the code does, without the names of its variables and classes
 * @param sql the beginning of its statement, which is empty if the sources have none
 * @param opaque whether the code may run a statement that is written elsewhere
 * @param operation what a write does with a whole entity, such as {@code save}; empty for any other code
 * @param jobs the paths from the jobs that run the code, for a finding that is the same whoever runs it
 * @param calledJobs the files of the jobs that it calls, whose modules a finding about that call concerns too
 * @param epochOrigin a text that the findings about one epoch share within their file; empty for other findings
 * @param callees for a call that changes an entity, the methods that it resolves to, named like {@code member}
 * @param computed the hashes of the code that computes parts of its statement, which {@code hash} covers too
 */
public record CodeSummary(
        String member,
        String hash,
        String sql,
        boolean opaque,
        String operation,
        Optional<List<CallPaths.Entry>> jobs,
        List<String> calledJobs,
        String epochOrigin,
        List<String> callees,
        List<String> computed) {

    public CodeSummary(String member, String hash, String sql, boolean opaque) {
        this(member, hash, sql, opaque, "", Optional.empty(), List.of(), "", List.of(), List.of());
    }

    /** Returns the summary of a statement in a mapper file, which its own text identifies. */
    public static CodeSummary ofMapper(List<CallPaths.Entry> jobs) {
        return new CodeSummary("", "", "", false).runBy(jobs);
    }

    public CodeSummary as(String entityOperation) {
        return new CodeSummary(
                member, hash, sql, opaque, entityOperation, jobs, calledJobs, epochOrigin, callees, computed);
    }

    public CodeSummary runBy(List<CallPaths.Entry> paths) {
        return new CodeSummary(
                member, hash, sql, opaque, operation, Optional.of(paths), calledJobs, epochOrigin, callees, computed);
    }

    public CodeSummary calling(List<String> jobFiles) {
        return new CodeSummary(member, hash, sql, opaque, operation, jobs, jobFiles, epochOrigin, callees, computed);
    }

    public CodeSummary ofEpoch(String origin) {
        return new CodeSummary(member, hash, sql, opaque, operation, jobs, calledJobs, origin, callees, computed);
    }

    public CodeSummary madeBy(List<String> methods) {
        return new CodeSummary(member, hash, sql, opaque, operation, jobs, calledJobs, epochOrigin, methods, computed);
    }
}
