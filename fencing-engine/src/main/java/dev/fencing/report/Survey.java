package dev.fencing.report;

import dev.fencing.finding.SurveyedJob;
import dev.fencing.finding.SurveyedJob.Form;
import dev.fencing.finding.SurveyedJob.Guard;
import dev.fencing.finding.SurveyedJob.Protection;
import dev.fencing.finding.SurveyedJob.Written;
import dev.fencing.report.SurveyedJobTable.Verdict;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.survey.InferredTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The jobs of a build, those with the most to lose first, and the tables that they write.
 *
 * @param unknownEntries methods that write a table, and that an unknown framework may run as jobs
 * @param unread the inputs that were not analysed, each with the reason
 * @param computed the places of the likely claims whose table's name is computed
 */
public record Survey(
        List<Entry> jobs,
        List<Table> tables,
        List<String> unknownEntries,
        List<String> unread,
        List<SurveyedJobTable> jobTables,
        List<String> computed) {

    private static final int LISTED = 2;

    static final String ORDER = "Faulty workers come first, and then the other jobs that can overwrite newer data.";

    /** A job with its file and line. */
    public record Job(SurveyedJob found, String place) {}

    /** A table that a job writes. {@code otherWriters} counts the classes through which other code writes it. */
    public record Table(
            String name,
            boolean isDeclared,
            boolean isOfRequests,
            int otherWriters,
            Optional<SurveyedJobTable> ofJobs) {}

    /** A table that should be fenced, with its schema if the jobs name one. */
    record Advised(TableName name, Table table) {
        String declaration() {
            return table.isDeclared()
                    ? "already declared"
                    : "@FencedTable(value = " + quoted(name.toString())
                            + ", fence = Fence.TRANSACTION, requestsMayWrite = true)";
        }
    }

    /** One job's writes to one table. */
    public record Use(Written written, Table table, long otherJobs) {
        boolean isShared() {
            return table.isOfRequests() || otherJobs > 0;
        }

        String writer() {
            return written.calls().get(written.calls().size() - 1);
        }

        String path() {
            return String.join(" -> ", written.calls());
        }

        String notes() {
            String others = Stream.of(
                            table.isOfRequests() ? "requests" : "",
                            otherJobs > 0 ? CountPhrases.of(otherJobs, "other job") : "")
                    .filter(each -> !each.isEmpty())
                    .collect(Collectors.joining(" and "));
            return written.form().label()
                    + (written.isVersioned() && written.form() != Form.VERSIONED ? "; its entity has @Version; " : "; ")
                    + (isShared() ? "also written by " + others : "no request or other job found");
        }
    }

    /**
     * A job with what it writes, the most exposed table first.
     *
     * @param claimed the job table whose worker it is
     * @param suspect a faulty or unjudged statement on a job table, which it may run unseen
     */
    public record Entry(
            SurveyedJob job,
            String place,
            List<Use> uses,
            Optional<SurveyedJobTable> claimed,
            Optional<String> suspect) {
        Optional<Form> riskiest() {
            return uses.stream().findFirst().map(use -> use.written().form());
        }

        boolean isRisky() {
            return riskiest().filter(Form::isRisky).isPresent();
        }

        /** Returns what is wrong with its statements on the job table. */
        Optional<Verdict> fault() {
            return claimed.filter(any -> !isFenced())
                    .map(table -> table.against(job.name()))
                    .filter(Verdict::isFault);
        }

        /** Every claim has a lock or a condition, which protects no later write. Only the check can tell what does. */
        private boolean isUnprovedWorker() {
            return !isFenced()
                    && claimed.filter(table -> table.takeover() == InferredTable.Takeover.BY_AGE)
                            .isPresent();
        }

        String protection() {
            if (fault().isPresent()) {
                return fault().get() == Verdict.REVIVES
                        ? "can run a finished job again"
                        : "can still write after a takeover";
            } else if (isUnprovedWorker()) {
                return "not proved safe";
            }
            String found = Stream.concat(
                            Stream.of(job.protection())
                                    .filter(each -> each != Protection.NONE)
                                    .map(Protection::label),
                            uses.stream()
                                    .flatMap(use -> use.written().guards().stream())
                                    .distinct()
                                    .sorted()
                                    .map(Guard::label))
                    .collect(Collectors.joining(", "));
            return found.isEmpty() ? "no protection was recognised" : "protection found: " + found;
        }

        long shared() {
            return uses.stream().filter(Use::isShared).count();
        }

        boolean isFenced() {
            return job.protection() == Protection.FENCED;
        }

        /** Returns the CSS class. */
        String tone() {
            if (fault().isPresent()) {
                return "violating";
            } else if (isUnprovedWorker()) {
                return "unverified";
            }
            return uses.isEmpty() ? "muted" : isFenced() ? "allowed" : isRisky() ? "violating" : "unverified";
        }

        public String advice() {
            return ofTables()
                    + ofThreads()
                    + (job.effects().isEmpty() ? "" : " It can send twice, so give what it sends an idempotency key.");
        }

        /** The worker of a job table is fenced by its claim, on whichever thread it runs. */
        private String ofThreads() {
            List<String> elsewhere = uses.stream()
                    .filter(this::needsFence)
                    .flatMap(use -> use.written().elsewhere().stream())
                    .distinct()
                    .toList();
            return elsewhere.isEmpty() || claimed.isPresent()
                    ? ""
                    : " The writes in " + CountPhrases.list(elsewhere, LISTED)
                            + " can run on another thread, where a lease on " + job.name()
                            + " fences nothing.";
        }

        /** Whether its advice is to fence a table that it writes. */
        private boolean needsFence(Use use) {
            return use.table().ofJobs().isEmpty()
                    && (use.written().form().isRisky() || isFenced() || isUnprovedWorker());
        }

        private String ofTables() {
            if (claimed.isPresent() && !isFenced()) {
                return ofWorker(claimed.get());
            } else if (uses.isEmpty() && job.starts().isEmpty() && suspect.isPresent()) {
                return "No path to a write was seen"
                        + (job.unclear().isEmpty() ? "" : ", but some of its code was not understood")
                        + ". See whether it runs " + suspect.get() + ".";
            } else if (uses.isEmpty()) {
                return !job.unclear().isEmpty()
                        ? "No write was found. Read the code that was not understood: it may write a table."
                        : job.starts().isEmpty() ? "No write was found." : "See the jobs that it starts.";
            } else if (isFenced()) {
                return uses.stream().allMatch(use -> use.table().isDeclared())
                        ? "Run the check, which judges each of its writes."
                        : "Declare its tables, so that the check judges their writes.";
            }
            // A lease for the whole job is no remedy for a write to a job table.
            Use first = uses.stream()
                    .filter(use -> use.table().ofJobs().isEmpty())
                    .findFirst()
                    .orElse(uses.get(0));
            Form form = first.written().form();
            if (form.isRisky() && first.table().ofJobs().isEmpty()) {
                return "Fence it: " + first.writer() + " " + form.label() + ", so a late run "
                        + (form == Form.UNKNOWN ? "might" : "can") + " overwrite or delete newer data in "
                        + first.table().name() + ".";
            }
            Optional<SurveyedJobTable> changed = uses.stream()
                    .filter(use -> use.written().form() != Form.INSERTS)
                    .flatMap(use -> use.table().ofJobs().stream())
                    .findFirst();
            if (changed.isPresent()) {
                return "It writes the job table " + changed.get().name()
                        + ", and was not seen to claim a job. See that table.";
            }
            return "No write that overwrites newer data was found. A late run could still "
                    + uses.stream()
                            .map(use -> lateEffect(use.written().form()))
                            .distinct()
                            .collect(Collectors.joining(", or "))
                    + (job.unclear().isEmpty() && job.distant().isEmpty()
                            ? "."
                            : ". It may have other writes, which were not judged.");
        }

        private static String ofWorker(SurveyedJobTable table) {
            return "It works on the job table " + table.name() + ". "
                    + switch (table.takeover()) {
                        case ROW_STAYS_LOCKED -> "It keeps the job's row locked during the whole work.";
                        case NOT_FOUND -> "No statement was found that takes its job over.";
                        // Its own claim may be its fence, which only the check can prove.
                        case BY_AGE ->
                            (table.isDeclared() ? "Run" : "Declare that with @ClaimTable, and run")
                                    + " the check, which shows whether a stale worker can still write.";
                    };
        }

        private static String lateEffect(Form form) {
            return switch (form) {
                case DELETES_READ, DELETES_BY_KEY -> "delete a row that has changed since it was chosen";
                case VERSIONED -> "fail at the version check after doing other work";
                case CONDITIONAL -> "write a row that meets the condition again";
                case LOCKED -> "act on what it read before it took the locks";
                case ADDS -> "add twice";
                default -> "insert twice";
            };
        }

        /** Returns a line for each kind of thing that it does besides writing. */
        List<String> others(int limit) {
            return Stream.of(
                            Map.entry("may also write, through long paths: ", job.distant()),
                            Map.entry("sends, which no fence covers: ", job.effects()),
                            Map.entry("starts: ", job.starts()),
                            Map.entry("not understood: ", job.unclear()))
                    .filter(each -> !each.getValue().isEmpty())
                    .map(each -> each.getKey() + CountPhrases.list(each.getValue(), limit))
                    .toList();
        }

        List<String> allOthers() {
            return others(Integer.MAX_VALUE);
        }
    }

    public static Survey of(
            List<Job> jobs,
            Function<String, Table> tables,
            List<String> unknownEntries,
            List<String> unread,
            List<SurveyedJobTable> jobTables,
            List<String> computed) {
        Map<String, Long> writers = jobs.stream()
                .flatMap(job -> job.found().tables().stream())
                .collect(Collectors.groupingBy(Written::table, Collectors.counting()));
        List<SurveyedJobTable> sure =
                jobTables.stream().filter(each -> !each.isUnsure()).toList();
        Optional<String> suspect = Stream.concat(
                        sure.stream()
                                .flatMap(each -> each.faulty().stream())
                                .filter(each -> each.verdict() == SurveyedJobTable.Verdict.STALE)
                                .map(SurveyedJobTable.Judged::place),
                        computed.stream())
                .findFirst();
        List<Entry> entries = new ArrayList<>();
        for (Job job : jobs) {
            List<Use> uses = job.found().tables().stream()
                    .map(each -> new Use(each, tables.apply(each.table()), writers.getOrDefault(each.table(), 1L) - 1))
                    .sorted(Comparator.comparing((Use use) -> use.written().form())
                            .thenComparingInt(use -> use.written().calls().size()))
                    .toList();
            Optional<SurveyedJobTable> claimed = sure.stream()
                    .filter(table -> isWorker(job.found(), table))
                    .min(Comparator.comparing(SurveyedJobTable::takeover)
                            .thenComparing(table -> table.against(job.found().name())));
            entries.add(new Entry(job.found(), job.place(), uses, claimed, suspect));
        }
        entries.sort(Comparator.comparing(Entry::isFenced)
                .thenComparing(each -> each.fault().orElse(Verdict.NONE))
                .thenComparing(each -> each.uses().isEmpty())
                .thenComparing(each -> each.riskiest().orElse(Form.INSERTS))
                .thenComparing(Comparator.comparingLong(Entry::shared)
                        .thenComparingInt(each -> each.uses().size())
                        .thenComparingInt(each -> each.job().effects().size())
                        .reversed())
                .thenComparing(Entry::place));
        return new Survey(
                List.copyOf(entries),
                entries.stream()
                        .flatMap(each -> each.uses().stream())
                        .map(Use::table)
                        .distinct()
                        .toList(),
                unknownEntries,
                unread,
                jobTables.stream()
                        .sorted(Comparator.comparing(SurveyedJobTable::worst))
                        .toList(),
                computed);
    }

    /** If the claim of a declared table was not recognised, each job that changes the table may be its worker. */
    private static boolean isWorker(SurveyedJob job, SurveyedJobTable table) {
        return table.workers().containsKey(job.name())
                || (table.isDeclared()
                        && table.workers().isEmpty()
                        && job.tables().stream()
                                .anyMatch(each -> each.table().equals(table.name()) && each.form() != Form.INSERTS));
    }

    String headline() {
        return CountPhrases.of(jobs.size(), "job") + " found, "
                + jobs.stream().filter(each -> !each.uses().isEmpty()).count() + " with writes to "
                + CountPhrases.of(tables.size(), "table");
    }

    List<SurveyedJobTable> sureJobTables() {
        return jobTables.stream().filter(each -> !each.isUnsure()).toList();
    }

    /** These are only named, and their jobs get the advice for ordinary jobs. */
    List<SurveyedJobTable> unsureJobTables() {
        return jobTables.stream().filter(SurveyedJobTable::isUnsure).toList();
    }

    /** Returns the tables to fence, other than those that hold jobs. */
    List<Advised> advised() {
        List<Advised> all = jobs.stream()
                .flatMap(job -> job.uses().stream().filter(job::needsFence))
                .flatMap(use -> use.written().names().stream()
                        .sorted(Comparator.comparing(TableName::toString))
                        .map(name -> new Advised(name, use.table())))
                .distinct()
                .toList();
        // A declaration without a schema covers the table in every schema.
        return all.stream()
                .filter(each -> each.name().schema().isEmpty()
                        || !all.contains(new Advised(TableName.of(each.name().name()), each.table())))
                .toList();
    }

    /** Says how to protect those tables. The worker of a job table is fenced by its own claim. */
    String howToProtect() {
        boolean needsLease = jobs.stream()
                .anyMatch(job -> job.claimed().isEmpty() && job.uses().stream().anyMatch(job::needsFence));
        String fence = needsLease
                ? "annotate its jobs with @FencedJob and transactions = EACH"
                        + (sureJobTables().isEmpty() ? "" : " unless they work on a job table")
                        + ", add fencing-runtime-core, get the lease table"
                : "let its workers check their claim in the transaction that writes it";
        return "To protect a table, declare it as below, " + fence
                + ", and run the build. Requests need no annotation, but a job that is started over HTTP does.";
    }

    /** Returns the other tables that the workers of a job table write. */
    List<String> writtenWith(SurveyedJobTable claimed) {
        return jobs.stream()
                .filter(job -> isWorker(job.job(), claimed))
                .flatMap(job -> job.uses().stream().map(Use::table))
                .filter(table -> table.ofJobs().isEmpty())
                .map(Table::name)
                .filter(name -> !name.equals(claimed.name()))
                .distinct()
                .toList();
    }

    static String quoted(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }
}
