package dev.fencing.run.database;

import dev.fencing.run.check.read.Build;
import dev.fencing.run.check.read.NamedCounters;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.runtime.Arbiter;
import dev.fencing.runtime.FencedRows;
import dev.fencing.runtime.JobAccess;
import dev.fencing.runtime.JobId;
import dev.fencing.runtime.JobTable;
import dev.fencing.runtime.LeaseKeeper;
import dev.fencing.runtime.UnsupportedDatabaseException;
import dev.fencing.runtime.internal.operations.EpochReset;
import dev.fencing.runtime.internal.operations.JobOperations;
import dev.fencing.runtime.internal.operations.JobStatus;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Resets the epochs of the lease table and of the declared job tables, after a restore. */
public final class EpochResetRun {

    private static final long GAP = 1_000_000_000L;

    /** A table that the user may not read is not a missing one, although its SQLSTATE has the same class. */
    private static final Set<Integer> MYSQL_DENIED = Set.of(1044, 1142, 1143);

    private static final int MAX_NAMES = 100;
    private static final Set<JobStatus.State> MAY_RESUME =
            Set.of(JobStatus.State.RUNNING, JobStatus.State.UNFINISHED, JobStatus.State.BLOCKED);

    private final LiveDatabase database;
    private final ApplicationTables tables;
    private final ResetPrivileges privileges;
    private final List<String> lines = new ArrayList<>();
    private final List<JobTable> jobTables = new ArrayList<>();
    private final List<FencedRows> rows = new ArrayList<>();
    private final Set<String> otherCounters = new LinkedHashSet<>();
    private final Set<String> missingPrivileges = new LinkedHashSet<>();
    private boolean isComplete = true;

    private EpochResetRun(ApplicationTables tables) {
        this.database = tables.database();
        this.tables = tables;
        this.privileges = new ResetPrivileges(database);
    }

    /**
     * Says what a reset changes, and carries it out only if {@code applies}.
     *
     * @param gap how far to move the epochs, if not by a billion
     * @throws ConfigurationException if an option is invalid, or the database refuses a statement
     */
    public static JobsRun.Result of(
            List<ModuleConfig> modules,
            LiveDatabase database,
            LeaseSettings settings,
            Optional<String> gap,
            boolean applies) {
        EpochResetRun run = new EpochResetRun(ApplicationTables.of(modules, database));
        try (Build build = Build.complete(modules)) {
            long distance = gap.map(Long::valueOf).orElse(GAP);
            NamedCounters named = DatabaseRun.counters(build);
            if (named.hasUnknown() && settings.counters().isEmpty()) {
                throw new ConfigurationException("The name of a shared counter is known only at run time, so nothing"
                        + " has been changed. Name it in the option for shared counters, as in jobs:job_epoch.");
            }
            JobTable leases = settings.leaseTable(run.tables, named::of);
            run.plan(DatabaseRun.declarations(build), leases, settings, named);
            run.planOtherCounters(named);
            run.checkPrivileges(leases);
            if (!run.missingPrivileges.isEmpty()) {
                run.missingPrivileges.forEach(run::skip);
                run.lines.add("Nothing has been changed.");
            } else if (applies) {
                run.apply(leases, distance);
            } else {
                run.lines.add("A reset frees the claimed jobs, and sets their epochs " + distance
                        + " above the greatest. Nothing has been changed: repeat this with the option apply.");
            }
            return new JobsRun.Result(run.isComplete, run.lines);
        } catch (SQLException
                | ArithmeticException
                | IllegalArgumentException
                | IllegalStateException
                | UnsupportedDatabaseException e) {
            throw database.refusal(String.join(" ", run.lines) + " The reset is not complete, and can be repeated", e);
        }
    }

    private void plan(Declarations declared, JobTable leases, LeaseSettings settings, NamedCounters named)
            throws SQLException {
        // A ticket is never issued twice, even after a restore.
        List<ClaimTable> claims = declared.claims().stream()
                .filter(table -> !table.hasTicket())
                .filter(table -> !isNamed(leases, table.name().toString()))
                .toList();
        if (!add(leases, "lease_epoch", "status", "lease_expires_at")) {
            // A queue alone needs no lease table.
            isComplete = !claims.isEmpty() && settings.table().isEmpty();
            lines.add("There is no lease table " + leases + " with the runtime's columns and statuses.");
        } else {
            listUnfinished(leases);
        }
        for (ClaimTable table : claims) {
            if (!table.claimedStatuses().equals(List.of("claimed"))
                    || !add(
                            jobTable(table, settings, named),
                            table.epochColumn(),
                            table.statusColumn(),
                            table.leaseColumn())) {
                skip("The claim table " + table.name() + " is missing, or lacks the runtime's columns and statuses."
                        + " Raise its epochs yourself.");
            }
        }
        for (FencedTable table : declared.fenced()) {
            if (!table.epochColumn().isEmpty()) {
                String name = tables.find(table.name().toString());
                Optional<List<Long>> newest = query("SELECT MAX(" + table.epochColumn() + ") FROM " + name);
                if (newest.isPresent()) {
                    rows.add(FencedRows.of(name).epochColumn(table.epochColumn()));
                    lines.add("The table " + table.name() + " has epochs up to "
                            + newest.get().get(0) + ". Its rows are changed only with a shared counter.");
                } else {
                    skip("The table " + table.name() + " cannot be read in this database. Its epochs are not counted.");
                }
            }
        }
        Optional<String> unused = settings.entries()
                .filter(entry -> entry.contains(":"))
                .filter(entry -> jobTables.stream()
                        .noneMatch(table -> table.sharedCounter().isPresent()
                                && isNamed(table, entry.substring(0, entry.indexOf(':')))))
                .findFirst();
        if (unused.isPresent()) {
            throw new ConfigurationException("The shared counter " + unused.get() + " names no job table that can be"
                    + " reset: correct it, or declare that table.");
        }
    }

    /** A table that seems to have no shared counter may get one from a setting that this command cannot see. */
    private void planOtherCounters(NamedCounters named) throws SQLException {
        if (jobTables.stream().allMatch(table -> table.sharedCounter().isPresent())) {
            return;
        }
        jobTables.forEach(table -> table.sharedCounter().ifPresent(otherCounters::add));
        Set<String> names = new LinkedHashSet<>(named.ofRuntime());
        names.addAll(named.ofClaims());
        for (String name : Stream.concat(names.stream(), Stream.of(CounterReset.USUAL_COUNTER))
                .toList()) {
            String counter = tables.find(name);
            Optional<Long> value = new CounterReset(database, counter).value();
            // The runtime's schema files create the usual counter even for an application that never uses it.
            if (value.isPresent()
                    && (names.contains(name)
                            || value.get() > 1
                            || privileges.toMove(counter).isEmpty())) {
                otherCounters.add(counter);
            } else if (names.remove(name)) {
                skip("The counter " + name
                        + " cannot be moved in this database. Raise it above the new epochs yourself.");
            }
        }
        otherCounters.forEach(counter -> lines.add("The counter " + counter + " ends above the epochs of all tables."));
    }

    private void checkPrivileges(JobTable leases) throws SQLException {
        for (JobTable table : jobTables) {
            privileges
                    .toUpdate(table.name(), JobAccess.schema(table).epochColumn())
                    .ifPresent(missingPrivileges::add);
            if (table.sharedCounter().isPresent()) {
                privileges.toMove(table.sharedCounter().get()).ifPresent(missingPrivileges::add);
            } else if (table.equals(leases)) {
                privileges.toInsert(table.name()).ifPresent(missingPrivileges::add);
            }
        }
        for (String counter : otherCounters) {
            privileges.toMove(counter).ifPresent(missingPrivileges::add);
        }
        for (FencedRows each : rows) {
            privileges.toUpdate(each.table(), each.epochColumn()).ifPresent(missingPrivileges::add);
        }
    }

    /** A backup knows nothing of a later stop or pause, so a run that did damage may start again. */
    private void listUnfinished(JobTable leases) throws SQLException {
        try (LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(database, leases))) {
            JobOperations jobs = JobOperations.of(keeper);
            List<String> open = jobs.openNames(MAX_NAMES);
            List<String> unfinished = jobs.status(open).stream()
                    .filter(job -> MAY_RESUME.contains(job.state()))
                    .map(job -> JobId.of(job.name()).printable())
                    .toList();
            if (!unfinished.isEmpty()) {
                lines.add(
                        "These jobs have an unfinished run: " + String.join(", ", unfinished)
                                + (open.size() < MAX_NAMES ? "." : ", and perhaps more.")
                                + " With resume or STAND_BY, it can start again as soon as the workers are back. To prevent that, pause the job with the option stop after the reset.");
            }
        }
    }

    /** The table may have been found in another schema. */
    private static boolean isNamed(JobTable table, String name) {
        return ("." + table.name()).toLowerCase(Locale.ROOT).endsWith("." + name.toLowerCase(Locale.ROOT));
    }

    private JobTable jobTable(ClaimTable table, LeaseSettings settings, NamedCounters named) throws SQLException {
        String name = table.name().toString();
        return LeaseSettings.located(name, settings.counterOf(name).or(() -> named.of(name)), tables)
                .epochColumn(table.epochColumn())
                .statusColumn(table.statusColumn())
                .leaseColumn(table.leaseColumn())
                .build();
    }

    /** A reset makes claimed jobs pending, so it suits only a table that has no other statuses than the runtime's. */
    private boolean add(JobTable table, String epoch, String status, String lease) throws SQLException {
        Optional<List<Long>> found =
                query("""
                SELECT MAX(%1$s), COUNT(CASE WHEN %2$s = 'claimed' THEN 1 END),
                       COUNT(CASE WHEN %2$s NOT IN ('pending', 'claimed', 'done', 'failed') THEN 1 END),
                       COUNT(run_at), COUNT(%3$s)
                  FROM %4$s""".formatted(epoch, status, lease, table.name())).filter(counts -> counts.get(2) == 0);
        found.ifPresent(counts -> {
            jobTables.add(table);
            lines.add("The table " + table + " has epochs up to " + counts.get(0) + ", and " + counts.get(1)
                    + " of its jobs are claimed. "
                    + table.sharedCounter()
                            .map(counter -> "They share the counter " + counter + ".")
                            .orElse("Each job has its own counter; if they share one, name it as " + table
                                    + ":counter in the option for shared counters."));
        });
        return found.isPresent();
    }

    /** Shared counters come first. They move the fenced rows, and the other tables must end above those. */
    private void apply(JobTable leases, long gap) throws SQLException {
        List<JobTable> ordered = new ArrayList<>(jobTables);
        ordered.sort(Comparator.comparing(table -> table.sharedCounter().isEmpty()));
        long greatest = 0;
        for (String counter : otherCounters) {
            greatest = Math.max(
                    greatest,
                    Math.addExact(new CounterReset(database, counter).value().orElse(0L), gap));
        }
        for (JobTable table : ordered) {
            Arbiter arbiter = Arbiter.of(database, table);
            EpochReset reset = (table.equals(leases) ? EpochReset.ofLeases(arbiter) : EpochReset.of(arbiter)).gap(gap);
            for (FencedRows each : rows) {
                reset = reset.rows(each);
            }
            long epoch = reset.runAll();
            greatest = Math.max(greatest, epoch);
            lines.add("The table " + table + " has been reset to the epoch " + epoch + ".");
        }
        for (String counter : otherCounters) {
            long epoch = new CounterReset(database, counter).moveTo(greatest, ordered.get(0));
            lines.add("The counter " + counter + " has been moved to the epoch " + epoch + ".");
        }
    }

    private void skip(String line) {
        isComplete = false;
        lines.add(line);
    }

    /** Returns empty if the table or a column does not exist. */
    private Optional<List<Long>> query(String sql) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            List<Long> numbers = new ArrayList<>();
            for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                numbers.add(row.getLong(i));
            }
            return Optional.of(numbers);
        } catch (SQLException e) {
            boolean isDenied = "42501".equals(e.getSQLState()) || MYSQL_DENIED.contains(e.getErrorCode());
            if (String.valueOf(e.getSQLState()).startsWith("42") && !isDenied) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
