package dev.fencing.runtime.spring;

import dev.fencing.runtime.EpochCounter;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.internal.claim.ClaimState;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The run that created a Spring Batch {@code JobExecution}, as stored in that execution's context.
 *
 * @param lease the lease's table and name, without the database's URL, which may differ between workers
 * @param formerLeases what workers without the shared counter call this lease
 */
record BatchOwner(String lease, long epoch, List<String> formerLeases) {
    private static final String KEY = "fencing.owner";

    /** One string, because every serializer of execution contexts can store that. Later releases must read it. */
    private static final Pattern FORMAT =
            Pattern.compile("execution=(\\d+) epoch=(\\d{1,18}) lease=(.*)", Pattern.DOTALL);

    static BatchOwner of(FencingToken token) {
        EpochCounter counter = token.counter();
        String lease = counter instanceof EpochCounter.PerJob ? counter.toString() : counter + "/" + token.jobId();
        List<String> former = ClaimState.of(token).home().stream()
                .filter(home -> counter instanceof EpochCounter.Shared)
                .map(home -> home.jobs().name())
                .flatMap(table ->
                        Stream.of(table, table.replaceAll("[\"`]", ""), table.substring(table.indexOf('.') + 1)))
                .map(table -> table + "/" + token.jobId())
                .toList();
        return new BatchOwner(lease, token.epoch(), former);
    }

    /**
     * Returns the owner of an execution, or empty if no fenced job created it. A restart inherits the context of the
     * previous execution, so an entry counts only for the execution whose id it names.
     */
    static Optional<BatchOwner> read(BatchObject execution) {
        return execution
                .get("getExecutionContext")
                .find("get", KEY)
                .map(entry -> FORMAT.matcher(entry.target().toString()))
                .filter(Matcher::matches)
                .filter(entry -> entry.group(1).equals(id(execution)))
                .map(entry -> new BatchOwner(entry.group(3), Long.parseLong(entry.group(2)), List.of()));
    }

    /** Puts this owner into the execution's context. The caller saves the context. */
    void write(BatchObject execution) {
        String entry = "execution=" + id(execution) + " epoch=" + epoch + " lease=" + lease;
        execution.get("getExecutionContext").call("putString", KEY, entry);
    }

    /** Whether the execution is recorded as running, but belongs to an earlier run of the same lease. */
    boolean supersedes(BatchObject execution) {
        return execution.is("isRunning")
                && read(execution)
                        .filter(owner -> (owner.lease().equals(lease) || formerLeases.contains(owner.lease()))
                                && owner.epoch() < epoch)
                        .isPresent();
    }

    private static String id(BatchObject execution) {
        return execution.get("getId").target().toString();
    }
}
