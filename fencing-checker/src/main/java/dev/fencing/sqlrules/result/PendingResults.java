package dev.fencing.sqlrules.result;

import dev.fencing.finding.Rule;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.message.Diagnostic;
import dev.fencing.sqlrules.parse.ParsedScript;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects one result for each write. It limits the number of separate findings for inserts, so that checking a
 * database dump does not exhaust memory.
 */
public final class PendingResults {

    /** How many inserts in one script get their own finding, per rule and table. A dump can have millions. */
    static final int MAX_INSERT_FINDINGS = 10_000;

    private static final String SUMMARY = String.format(
            Locale.ROOT,
            "More than %,d inserts into this table break the rule. This finding covers all the remaining ones.",
            MAX_INSERT_FINDINGS);

    private static final Set<String> INSERTS = Set.of("INSERT", "UPSERT", "REPLACE", "INSERT OR REPLACE");

    private final List<PendingResult> all = new ArrayList<>();
    private final Map<Group, Integer> inserts = new HashMap<>();
    private final Map<Group, Optional<Diagnostic>> summaries = new HashMap<>();

    /** For each write of the current statement, the index of its result in {@link #all}. */
    private Map<Site, Integer> current = new HashMap<>();

    private ParsedScript.@Nullable Step step;
    /** Whether the current step is the second or a later chunk of rows of one long INSERT. */
    private boolean laterChunk;

    private record Site(int start, List<TableName> tables) {}

    private record Group(ParsedScript script, Rule rule, List<TableName> tables) {}

    /**
     * Starts collecting the results of a statement. A long INSERT is checked in chunks of rows, and this is called for
     * each chunk.
     */
    public void begin(ParsedScript.Step next) {
        laterChunk = step != null && step.script().equals(next.script()) && step.index() == next.index();
        if (!laterChunk && !current.isEmpty()) {
            current = new HashMap<>();
        }
        step = next;
    }

    /**
     * Adds the result for a write of the current statement.
     *
     * @param alternative whether to merge the result with an earlier one at the same position, as for the possible
     *     texts of one dynamic statement
     */
    public void add(PendingResult result, boolean alternative) {
        Integer earlier = current.putIfAbsent(new Site(result.start(), result.tables()), all.size());
        if (earlier != null && (alternative || laterChunk)) {
            all.set(earlier, all.get(earlier).or(result));
        } else {
            all.add(limited(result));
        }
    }

    /** Adds the result of another reading of a write. A write that is rejected already stays as it is. */
    public void addUnlessReported(PendingResult result) {
        Integer earlier = current.get(new Site(result.start(), result.tables()));
        if (earlier == null) {
            add(result, false);
        } else if (result.isViolation()
                && all.get(earlier)
                        .diagnostic()
                        .filter(each -> each.rule().rejectsStatement())
                        .isEmpty()) {
            all.set(earlier, result);
        }
    }

    public List<PendingResult> all() {
        return all;
    }

    /**
     * Returns the result unchanged until {@link #MAX_INSERT_FINDINGS} is exceeded. Further violating inserts share one
     * summary diagnostic, which {@link ScriptFindings} reports as one finding.
     */
    private PendingResult limited(PendingResult result) {
        if (!result.isViolation() || result.kind().filter(INSERTS::contains).isEmpty()) {
            return result;
        }
        Diagnostic diagnostic = result.diagnostic().orElseThrow();
        Group group = new Group(result.script(), diagnostic.rule(), result.tables());
        if (inserts.merge(group, 1, Integer::sum) <= MAX_INSERT_FINDINGS) {
            return result;
        }
        return result.with(
                result.kind(),
                summaries.computeIfAbsent(
                        group,
                        key -> Optional.of(Diagnostic.summary(diagnostic.rule(), SUMMARY, "Correct the inserts."))));
    }
}
