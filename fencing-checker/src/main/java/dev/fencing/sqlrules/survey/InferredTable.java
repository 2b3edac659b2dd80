package dev.fencing.sqlrules.survey;

import dev.fencing.finding.JobStep;
import dev.fencing.sql.tables.ClaimTable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A job table that the survey has recognised. If it has no epoch or ticket, its declaration names a column to add.
 *
 * @param holderFitsTicket whether each claim could store a new value in the holder's column, because no statement
 *     selects jobs by the holder alone
 * @param isUnsure whether nothing shows a lease or a takeover, so that its status may be that of a business table
 * @param workers the jobs that claim its rows, or work on a claimed one
 * @param doubts why a setting may be wrong, by its name in the annotation
 */
public record InferredTable(
        ClaimTable table,
        boolean hasToken,
        boolean holderFitsTicket,
        Takeover takeover,
        boolean isUnsure,
        List<Step> steps,
        Set<String> workers,
        Map<String, String> doubts) {
    /** Whether a worker can lose its job. */
    public enum Takeover {
        BY_AGE,
        NOT_FOUND,
        ROW_STAYS_LOCKED
    }

    /** Who runs a statement, and what it compares. */
    public enum Role {
        ENQUEUE,
        CLAIM,
        WITH_TOKEN,
        WITH_NAME,
        STALE,
        UNPROVED,
        WORKER,
        REAPER,
        REQUEST,
        SCRIPT,
        OTHER;

        public boolean isOfWorker() {
            return compareTo(CLAIM) > 0 && compareTo(WORKER) <= 0;
        }

        public JobStep.Actor actor() {
            return isOfWorker() ? JobStep.Actor.WORKER : JobStep.Actor.valueOf(name());
        }
    }

    /** A statement, with the states in which it finds a row, those in which it leaves it, and the jobs that run it. */
    public record Step(SurveyedStatement statement, Role role, List<String> from, List<String> to, Set<String> jobs) {}

    public List<SurveyedStatement> statements(Predicate<Role> wanted) {
        return steps.stream()
                .filter(each -> wanted.test(each.role()))
                .map(Step::statement)
                .toList();
    }
}
