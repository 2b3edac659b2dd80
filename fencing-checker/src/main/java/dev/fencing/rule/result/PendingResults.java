package dev.fencing.rule.result;

import dev.fencing.rule.Rule;
import dev.fencing.rule.context.ParsedScript;
import dev.fencing.table.TableName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the results for the writes of a history, one for each write, in little memory. */
public final class PendingResults {

    /** How many inserts of one text get a finding each, per rule and table. A dump can have millions. */
    static final int MOST_INSERT_FINDINGS = 10_000;

    private static final String SUMMARY = String.format(
            Locale.ROOT,
            "More than %,d inserts into this table break the rule. This finding covers all the remaining ones.",
            MOST_INSERT_FINDINGS);

    private static final Set<String> INSERTS = Set.of("INSERT", "UPSERT", "REPLACE", "INSERT OR REPLACE");

    private final List<PendingResult> all = new ArrayList<>();
    private final Map<Group, Integer> inserts = new HashMap<>();
    private final Map<Group, Optional<Diagnostic>> summaries = new HashMap<>();

    /** The index in {@code all} of each write of the current statement. */
    private Map<Site, Integer> current = new HashMap<>();

    private ParsedScript.@Nullable Step step;
    private boolean laterChunk;

    private record Site(int start, List<TableName> tables) {}

    private record Group(ParsedScript unit, Rule rule, List<TableName> tables) {}

    /** Starts a statement, or the next chunk of its rows. */
    public void begin(ParsedScript.Step next) {
        laterChunk = step != null && step.unit().equals(next.unit()) && step.index() == next.index();
        if (!laterChunk && !current.isEmpty()) {
            current = new HashMap<>();
        }
        step = next;
    }

    /**
     * Adds the result for a write of the current statement.
     *
     * @param alternative whether an earlier result at the same position is for the same write
     */
    public void add(PendingResult draft, boolean alternative) {
        Integer same = current.putIfAbsent(new Site(draft.start(), draft.tables()), all.size());
        if (same != null && (alternative || laterChunk)) {
            all.set(same, all.get(same).or(draft));
        } else {
            all.add(bounded(draft));
        }
    }

    public List<PendingResult> all() {
        return all;
    }

    /**
     * Past the limit, inserts share one fault, for which {@link dev.fencing.rule.allowance.Allowances} reports one
     * finding.
     */
    private PendingResult bounded(PendingResult draft) {
        if (!draft.isWrong() || draft.kind().filter(INSERTS::contains).isEmpty()) {
            return draft;
        }
        Diagnostic fault = draft.fault().orElseThrow();
        Group group = new Group(draft.unit(), fault.rule(), draft.tables());
        if (inserts.merge(group, 1, Integer::sum) <= MOST_INSERT_FINDINGS) {
            return draft;
        }
        return draft.with(
                draft.kind(),
                summaries.computeIfAbsent(
                        group,
                        g -> Optional.of(
                                Diagnostic.of(
                                        fault.rule(),
                                        SUMMARY,
                                        "Correct the inserts, or allow the file: -- fencing:allow-file <table> because <reason>"))));
    }

    public static boolean isSummary(Diagnostic fault) {
        return fault.message().equals(SUMMARY);
    }
}
