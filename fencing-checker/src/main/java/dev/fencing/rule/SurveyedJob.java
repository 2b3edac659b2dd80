package dev.fencing.rule;

import java.util.List;

/**
 * What the survey shows of one job or listener. This type is internal.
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
        NONE("nothing that Fencing knows"),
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

    /**
     * A table that the job writes.
     *
     * @param calls a shortest path to one of the writes
     * @param writesBack whether the job is known to store values that it has read from the table
     */
    public record Written(String table, List<String> calls, boolean writesBack) {}
}
