package dev.fencing.finding;

import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Set;

/**
 * What the survey shows of one job or listener.
 *
 * @param start the offset of its method or callback in the file
 * @param distant the other tables that it may write, to which only long paths lead
 * @param effects its calls that no fence covers, such as {@code JavaMailSender.send}
 * @param starts the other jobs that it calls, whose writes are listed with those
 * @param unclear the methods that it reaches, and whose SQL, table or callee is unknown
 */
public record SurveyedJob(
        String name,
        String kind,
        String path,
        int start,
        Protection protection,
        List<Written> tables,
        List<String> distant,
        List<String> effects,
        List<String> starts,
        List<String> unclear) {

    /** What keeps two runs of the job apart today. */
    public enum Protection {
        NONE(""),
        SHEDLOCK("ShedLock"),
        FENCED("@FencedJob");

        private final String label;

        Protection(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }

    /** How a write relates to what its job has read before, the riskiest form first. */
    public enum Form {
        SAVES_LOADED("saves an entity that it loaded"),
        BY_KEY("updates by key alone"),
        REPLACES("deletes by key and inserts again"),
        UNCONDITIONAL("updates or deletes without a condition"),
        DELETES_RESELECTED("deletes rows that it selects by the result of an earlier read"),
        UNKNOWN("writes in a way that was not understood"),
        DELETES_READ("deletes what an earlier read chose"),
        DELETES_BY_KEY("deletes by key"),
        VERSIONED("saves an entity with a check of its version"),
        CONDITIONAL("has a condition in the statement"),
        LOCKED("holds row locks from its read to its commit"),
        ADDS("only adds to a counter"),
        INSERTS("only inserts");

        private final String label;

        Form(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }

        /** Whether a run that resumes after a pause may overwrite or delete newer data. */
        public boolean isRisky() {
            return compareTo(UNKNOWN) <= 0;
        }
    }

    /** What protects a single write. */
    public enum Guard {
        SKIP_LOCKED("SKIP LOCKED"),
        ROW_LOCK("row locks"),
        VERSION("@Version"),
        CONDITION("conditional writes");

        private final String label;

        Guard(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }

    /**
     * A table that the job writes.
     *
     * @param names the table as its riskiest writes name it, with any schema
     * @param calls a shortest path to a write of the riskiest form
     * @param elsewhere the methods in which it writes the table on another thread
     * @param guards those that at least one of the writes has
     * @param isVersioned whether its entity has a version, which a statement of the application may ignore
     */
    public record Written(
            String table,
            Set<TableName> names,
            List<String> calls,
            Form form,
            List<String> elsewhere,
            Set<Guard> guards,
            boolean isVersioned) {}
}
