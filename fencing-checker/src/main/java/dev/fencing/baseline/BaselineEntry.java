package dev.fencing.baseline;

import dev.fencing.finding.Rule;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Identical findings of one owner that a baseline accepts. An entry of version 1 or 2 has no table and no owner.
 *
 * @param path the owner's file, relative to the root of the build, with forward slashes
 * @param rule the rule id
 * @param fingerprint a hash of what is written
 * @param count how many findings are accepted; a further one is reported
 * @param text the statement, or else its source line, for people to read
 * @param version the format in which it was recorded
 */
public record BaselineEntry(
        String path, String rule, String fingerprint, int count, String text, int version, String table, Owner owner) {

    public static final int CURRENT = 4;

    /** The first version with owners. Its lines mean the same in today's files, so git can merge the two. */
    public static final int WITH_OWNERS = 3;

    private static final int LONGEST_TEXT = 120;

    /** One line can be a whole dump, so only this many characters on each side of a position are read. */
    private static final int CONTEXT = 500;

    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}&&[^\\t\\p{Co}]]");

    /**
     * Who makes a write.
     *
     * @param job the job that reaches it, {@link #NO_JOB}, {@link #ANY_CALLER} or {@link #LISTED_JOBS}
     * @param evidence a hash by which the job is recognised under another name
     * @param writer the member or changeSet that contains the write; empty in other files, and for a job's entity
     * @param source the file that contains the statement; empty for compiled code
     * @param methods for a job's entity, the members that make the write; they stay accepted if the job is deleted
     */
    public record Owner(String job, String evidence, String writer, String source, List<String> methods) {

        /** All code that is not a job. */
        public static final String NO_JOB = "-";

        /** The finding does not depend on who runs its code. */
        public static final String ANY_CALLER = "*";

        /** The same, but each job that may run the code has an entry of its own. */
        public static final String LISTED_JOBS = "listed";

        static final Owner NONE = new Owner(ANY_CALLER, "", "", "");

        public Owner(String job, String evidence, String writer, String source) {
            this(job, evidence, writer, source, List.of());
        }

        public boolean isJob() {
            return !job.equals(NO_JOB) && !isOfFinding();
        }

        /** Whether the entry stands for a finding itself, and not for a path to a write. */
        public boolean isOfFinding() {
            return job.equals(ANY_CALLER) || job.equals(LISTED_JOBS);
        }

        /** Returns the method that is the job or registers it, such as {@code Nightly.run}. */
        public String method() {
            return job.replaceFirst("[(/].*", "");
        }
    }

    /** Creates an entry of version 1 or 2. */
    public BaselineEntry(String path, String rule, String fingerprint, int count, String text, int version) {
        this(path, rule, fingerprint, count, text, version, "", Owner.NONE);
    }

    /** Entries with the same key are counted together. */
    public record Key(
            String path, String job, String writer, String source, String rule, String fingerprint, int version) {}

    /**
     * What is written, wherever that is. Only entries and occurrences of one identity can match.
     *
     * @param rule empty for a path, whose rule depends on where its finding is shown
     * @param caller empty for any job
     */
    public record Identity(String fingerprint, String rule, String caller) {
        public static Identity ofJobs(String fingerprint) {
            return new Identity(fingerprint, "", "");
        }
    }

    /** A job, or all other code in a file. */
    public record Caller(String path, String job) {}

    /** A statement in its member, whoever runs it. */
    public record Write(String fingerprint, String source, String writer) {}

    public Key key() {
        return new Key(path, owner.job(), owner.writer(), owner.source(), rule, fingerprint, version);
    }

    public Identity identity() {
        return new Identity(fingerprint, owner.isOfFinding() ? rule : "", owner.isJob() ? "" : owner.job());
    }

    public Caller caller() {
        return new Caller(path, owner.job());
    }

    public Write write() {
        return new Write(fingerprint, owner.source(), owner.writer());
    }

    /** Whether it is of version 1 or 2. */
    public boolean isLegacy() {
        return version < WITH_OWNERS;
    }

    /** Whether it stands for all of a job's saves, say, of one entity, which can be in any file. */
    public boolean isOfEntity() {
        return owner.isJob() && owner.writer().isEmpty() && owner.source().equals(path);
    }

    /** Whether it is only about the warning that a caller is unknown, which does not do for an error. */
    public boolean isWarning() {
        return rule.equals(Rule.UnknownEntryPoint.id());
    }

    /** Returns the line at a position as an entry records it. */
    public static String text(String source, int position) {
        int at = Math.max(0, Math.min(position, source.length()));
        int start = at;
        while (start > Math.max(0, at + 1 - CONTEXT) && !isLineEnd(source.charAt(start - 1))) {
            start--;
        }
        int end = at;
        while (end < Math.min(source.length(), at + 1 + CONTEXT) && !isLineEnd(source.charAt(end))) {
            end++;
        }
        String line = source.substring(start, end).strip();
        return printable(line.length() > LONGEST_TEXT ? line.substring(0, LONGEST_TEXT) + "…" : line);
    }

    public static String printable(String text) {
        return UNPRINTABLE.matcher(text).replaceAll("\uFFFD");
    }

    private static boolean isLineEnd(char c) {
        return c == '\n' || c == '\r';
    }

    public BaselineEntry withCount(int newCount) {
        return new BaselineEntry(path, rule, fingerprint, newCount, text, version, table, owner);
    }

    public BaselineEntry withRule(String newRule) {
        return new BaselineEntry(path, newRule, fingerprint, count, text, version, table, owner);
    }

    public BaselineEntry withMethods(List<String> methods) {
        Owner listed = new Owner(owner.job(), owner.evidence(), owner.writer(), owner.source(), methods);
        return new BaselineEntry(path, rule, fingerprint, count, text, version, table, listed);
    }

    public BaselineEntry withVersion(int newVersion) {
        return new BaselineEntry(path, rule, fingerprint, count, text, newVersion, table, owner);
    }
}
