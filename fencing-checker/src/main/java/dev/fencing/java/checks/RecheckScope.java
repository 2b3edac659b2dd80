package dev.fencing.java.checks;

import dev.fencing.java.claims.ClaimAnalysis;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.SourceFile;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Limits a further check of the same files to the paths through some members. Those are the members of a second
 * launcher, or the ones whose errors an assumption may settle.
 *
 * <p>A file can change the findings on such a path in three ways: the path runs its code, the path runs a statement
 * that the file has stored, or the file has a part of a claim table's protocol. The call graph shows the first. An
 * earlier check has shown for which files the other two are ruled out, and only those are skipped.
 *
 * @param selfContained the files that store no statement and have no part in a protocol
 * @param quiet those of them that are also known to have no write and no finding in this program
 */
public record RecheckScope(List<Member> members, Set<String> selfContained, Set<String> quiet) {

    /** Skips no file. */
    public static final RecheckScope NONE = new RecheckScope(List.of(), Set.of(), Set.of());

    /**
     * Returns the paths of the files that need not be evaluated, and tells the proofs that they name no claim table.
     */
    Set<String> skippedFiles(CallGraph graph, ClaimAnalysis claims) {
        if (selfContained.isEmpty()) {
            return Set.of();
        }
        Links links = Links.of(graph);
        Set<Member> callers = links.above(members.stream());
        Set<Member> onPaths = links.below(callers);
        Set<String> skipped = new HashSet<>(selfContained);
        callers.forEach(each -> skipped.remove(pathOf(each)));
        onPaths.stream()
                .map(RecheckScope::pathOf)
                .filter(path -> !quiet.contains(path))
                .forEach(skipped::remove);
        for (SourceFile file : graph.module().files()) {
            if (skipped.contains(file.path()) || quiet.contains(file.path())) {
                claims.evaluated(file, List.of());
            }
        }
        // An assumption can turn a statement into a claim check, whose callers then have rules to keep.
        for (Member member : onPaths) {
            if (skipped.contains(pathOf(member)) && claims.reachesCheck(member)) {
                skipped.remove(pathOf(member));
            }
        }
        return skipped;
    }

    private static String pathOf(Member member) {
        return member.in().file().path();
    }
}
