package dev.fencing.javac;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.PartialView;
import dev.fencing.java.claims.SkippedSources;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Counts the writes that only the whole build can decide, and says so in one note, which {@code -Werror} ignores. */
final class LeftToPlugin {

    private final Set<String> ambiguous = new HashSet<>();
    private int count;
    private String needed = "another module or a mapper file";

    /** Returns the findings of a file that javac reports itself, and counts the rest. */
    List<Finding> remaining(CheckResult result, SourceFile file, PartialView others) {
        List<Finding> remaining = new ArrayList<>();
        List<Integer> left = new ArrayList<>();
        for (Finding finding : result.findings()) {
            if (others.mayRefute(finding, file)) {
                left.add(finding.start());
            } else {
                remaining.add(finding);
            }
        }
        result.sites().stream()
                .filter(site -> site.cover() == WriteSite.Cover.UNCALLED)
                .forEach(site -> left.add(site.start()));
        others.claims()
                .unseenWrites(file)
                .filter(call -> result.findings().stream()
                        .noneMatch(each -> call.contains(new Span(each.start(), each.start()))))
                .forEach(call -> left.add(call.start()));
        add((int) left.stream().distinct().count());
        return remaining;
    }

    /** The same for an incremental compilation. */
    List<Finding> remaining(List<Finding> findings, SourceFile file, SkippedSources skipped) {
        List<Finding> remaining = new ArrayList<>();
        Set<Integer> left = new HashSet<>();
        for (Finding finding : findings) {
            if (skipped.mayRefute(finding, file)) {
                left.add(finding.start());
            } else {
                remaining.add(finding);
            }
        }
        if (!left.isEmpty()) {
            needed = "a file that is not in this compilation";
        }
        add(left.size());
        return remaining;
    }

    /** Removes and counts the findings that the name of the primary pool may refute. */
    List<Finding> withoutPools(List<Finding> findings) {
        List<Finding> remaining = new ArrayList<>(findings);
        if (remaining.removeIf(each -> each.rule() == Rule.UnverifiableDatabase)) {
            needed = "the settings of dynamic-datasource";
        }
        add(findings.size() - remaining.size());
        return remaining;
    }

    /** Counts a string whose verdict depends on the database, once however often it is read. */
    void addWithoutDialect(String sql) {
        if (ambiguous.add(sql)) {
            needed = "the dialect of your database";
            add(1);
        }
    }

    void add(int writes) {
        count += writes;
    }

    /** Returns the text of the note; empty if no write was left. */
    Optional<String> note() {
        return count == 0
                ? Optional.empty()
                : Optional.of("javac left " + count + (count == 1 ? " possible write" : " possible writes")
                        + " to the plugin, because the proof needs " + needed
                        + ". Run mvn fencing:check or gradle fencingCheck.");
    }
}
