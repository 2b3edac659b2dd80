package dev.fencing.report;

import dev.fencing.finding.JobStep;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sqlrules.survey.InferredTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table that the survey takes for one of jobs or locks.
 *
 * @param claims the methods that claim its rows
 * @param counting the claims that can return no more than a count
 * @param workers the jobs that claim its rows, or work on a claimed one, each with the worst verdict on its statements
 * @param testCalls the calls that give a takeover test its worker and reaper
 * @param doubts why a setting may be wrong, by its name in the annotation
 */
public record SurveyedJobTable(
        ClaimTable table,
        boolean isDeclared,
        Token token,
        InferredTable.Takeover takeover,
        boolean isUnsure,
        List<String> claims,
        List<String> counting,
        List<Judged> statements,
        Map<String, Verdict> workers,
        String testCalls,
        Map<String, String> doubts) {
    /** Whether the table has an epoch or ticket, or else where to keep one. */
    public enum Token {
        PRESENT,
        /** A ticket can replace the holder's name, which needs no migration. */
        IN_HOLDER,
        IN_NEW_COLUMN
    }

    /** What is known against a statement, the worst first. */
    public enum Verdict {
        STALE("a stale worker could still run"),
        REVIVES("can run a finished job again"),
        ONLY_NAME("compares only the holder's name, which two claims can share"),
        UNPROVED("may be safe, but is not proved"),
        OF_REAPER("run by a reaper, and not proved"),
        OF_REQUEST("run by a request, which may need @NonJobWriter"),
        OF_SCRIPT("run by a script, and not proved"),
        OF_OTHER("run by no known worker, and not proved"),
        NONE("");

        private final String words;

        Verdict(String words) {
            this.words = words;
        }

        boolean isFault() {
            return compareTo(ONLY_NAME) <= 0;
        }

        String tone() {
            return this == NONE ? "muted" : this == STALE || this == REVIVES ? "violating" : "unverified";
        }
    }

    /** A statement with its code. */
    public record Judged(JobStep step, String code, Verdict verdict) {
        String place() {
            return Printable.clean(
                    step.path() + ":" + step.line() + (step.method().isEmpty() ? "" : " in " + step.method()));
        }

        String name() {
            return step.method().isEmpty() ? place() : step.method();
        }

        String fault() {
            return verdict.words + ": " + place();
        }

        String excerpt() {
            return Printable.shortened(
                            code.lines().limit(1).collect(Collectors.joining()) + "\n"
                                    + code.lines()
                                            .skip(1)
                                            .collect(Collectors.joining("\n"))
                                            .stripIndent(),
                            4_000)
                    .strip();
        }
    }

    public static SurveyedJobTable declared(ClaimTable table, Map<String, Verdict> workers, String testCalls) {
        return new SurveyedJobTable(
                table,
                true,
                Token.PRESENT,
                InferredTable.Takeover.BY_AGE,
                false,
                List.of(),
                List.of(),
                List.of(),
                workers,
                testCalls,
                Map.of());
    }

    public boolean hasToken() {
        return token == Token.PRESENT;
    }

    public String name() {
        return table.name().name();
    }

    String heading() {
        return "Job table " + table.name();
    }

    /** An unsure table gets only this line, because its declaration would harm a business table. */
    String summary() {
        return heading() + ", " + origin();
    }

    String origin() {
        if (isUnsure) {
            return "inferred, but unsure: no lease was recognised, so it may be a business table. Use @FencedJob, unless your workers claim its rows.";
        }
        return isDeclared
                ? "already declared. Run the check, which judges its statements."
                : "inferred from its statements. Compare the declaration with your schema.";
    }

    /** Returns the worst statement of each method, those of stale workers first. */
    List<Judged> faulty() {
        Map<String, Judged> worst = new LinkedHashMap<>();
        statements.stream()
                .filter(each -> each.verdict() != Verdict.NONE)
                .sorted(Comparator.comparing(Judged::verdict))
                .forEach(each -> worst.putIfAbsent(each.step().path() + each.name(), each));
        return List.copyOf(worst.values());
    }

    Verdict worst() {
        return faulty().stream().map(Judged::verdict).findFirst().orElse(Verdict.NONE);
    }

    Verdict against(String worker) {
        return workers.getOrDefault(worker, Verdict.UNPROVED);
    }

    public List<String> faults() {
        return faulty().stream().map(Judged::fault).toList();
    }

    /** Says what to add and to declare, with at most {@code limit} methods. */
    List<String> advice(int limit) {
        if (isDeclared) {
            return List.of();
        } else if (takeover == InferredTable.Takeover.ROW_STAYS_LOCKED) {
            return List.of("Its worker keeps the row locked during the whole work, so nobody can take its job over.");
        }
        List<String> lines = new ArrayList<>();
        String epoch = table.epochColumn();
        if (takeover == InferredTable.Takeover.NOT_FOUND) {
            lines.add(
                    "No statement was found that takes a held job over by its age. You need the rest only if something does.");
            lines.add(
                    "If the claim shares the transaction of its work, a crash frees the job. Separate them only together with a lease and a reaper.");
        } else if (!hasToken()) {
            lines.add("It has no epoch or ticket, so nothing tells one claim of a job from the next.");
        }
        if (token == Token.IN_HOLDER) {
            lines.add("make a ticket in each claim, which needs no migration: store UUID.randomUUID().toString() in "
                    + epoch + ", instead of the holder's name");
            lines.add("bind that ticket instead of the name wherever " + epoch + " is compared, as in a heartbeat");
            lines.add("if other code needs that name, as for metrics, give the ticket a new column instead");
        } else if (token == Token.IN_NEW_COLUMN) {
            lines.add("add the column: ALTER TABLE " + table.name() + " ADD COLUMN " + epoch
                    + " BIGINT NOT NULL DEFAULT 0");
            lines.add("raise it in each claim: SET " + epoch + " = " + epoch + " + 1");
        }
        // Code that already has a token has its own way to read it.
        List<String> wrapped = claims.stream()
                .filter(each -> !hasToken() && counting.contains(each))
                .toList();
        List<String> marked =
                claims.stream().filter(each -> !wrapped.contains(each)).toList();
        if (!wrapped.isEmpty()) {
            lines.add(
                    "wrap " + CountPhrases.list(wrapped, limit)
                            + " in a @Transactional @ClaimStatement method of a bean, which tests the update count, reads the job again by its key, and returns it");
            lines.add(
                    "call that method outside any transaction, so that the claim commits before the work, and JPA returns no older copy of the job");
            // Without the annotation, a listener that runs on its publisher's thread joins a finished transaction.
            lines.add(
                    "in a @TransactionalEventListener, leave the transaction with @Transactional(propagation = Propagation.NOT_SUPPORTED)");
        }
        if (!hasToken()) {
            lines.add(
                    "let the claim method return each job with the value that it has stored: in an attribute of its entity, or in a record component with @FencingEpoch");
            lines.add("let the worker take the job's key and values from that result, and not from an earlier query");
        } else {
            lines.add("put @FencingEpoch on each parameter and record component that carries " + epoch
                    + " from the claim to a statement");
        }
        lines.add("declare: " + declaration());
        lines.add("put that on the table's entity, or on any other class, and import dev.fencing.annotations.*");
        if (!table.hasStatus()) {
            lines.add(
                    "Its statusColumn is \"-\" because the claim stores no fixed status: a job is held while its lease runs.");
        }
        if (table.declaredKey().isEmpty()) {
            lines.add("Its primary key is unknown. Add all of its columns as keyColumns, unless it is id.");
        }
        if (!marked.isEmpty()) {
            lines.add("put @ClaimStatement on: " + CountPhrases.list(marked, limit));
        } else if (claims.isEmpty()) {
            lines.add("put @ClaimStatement on the method that runs the claim");
        }
        return lines;
    }

    /**
     * Returns the takeover test, with the names that are known. Without a takeover by a lease, it could show nothing.
     */
    Stream<String> test() {
        return Stream.of("test it (see the page takeover-test): takeover.of("
                        + Survey.quoted(table.name().toString()) + ", "
                        + Survey.quoted(table.leaseColumn()) + ").enqueue(() -> …).undoing()" + testCalls
                        + ".verify();")
                .filter(any -> table.hasLease() && takeover != InferredTable.Takeover.ROW_STAYS_LOCKED);
    }

    /** Returns the annotation to paste. */
    public String declaration() {
        return Stream.of(
                        setting("value", List.of(table.name().toString())),
                        setting("keyColumns", table.declaredKey()),
                        setting(table.hasTicket() ? "ticketColumn" : "epochColumn", List.of(table.epochColumn())),
                        setting("statusColumn", List.of(table.statusColumn())),
                        setting("claimedStatuses", table.claimedStatuses()),
                        setting("leaseColumn", List.of(table.leaseColumn())),
                        table.hasHeartbeat() ? "leaseKind = LeaseKind.HEARTBEAT" + doubt("leaseKind") : "",
                        setting("holderColumn", table.holderColumn().stream().toList()))
                .filter(each -> !each.isEmpty())
                .collect(Collectors.joining(", ", "@ClaimTable(", ")"));
    }

    private String doubt(String setting) {
        String doubt = doubts.get(setting);
        // A status is the user's text, which must not end the comment, even by a Unicode escape.
        return doubt == null ? "" : " /* unsure: " + doubt.replaceAll("[*\\\\]", "?") + " */";
    }

    private String setting(String name, List<String> values) {
        String list = values.stream().map(Survey::quoted).collect(Collectors.joining(", "));
        return values.isEmpty() ? "" : name + " = " + (values.size() == 1 ? list : "{" + list + "}") + doubt(name);
    }
}
