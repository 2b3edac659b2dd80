package dev.fencing.process;

import dev.fencing.run.check.BuildRun;
import dev.fencing.run.config.ConfigurationException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Runs requests in an {@link AnalysisProcess} if there is one, and otherwise in this JVM. */
public final class RequestRunner {

    private final Optional<BiFunction<byte[], Consumer<String>, Optional<byte[]>>> process;
    private final Map<String, BuildRun> runs = new ConcurrentHashMap<>();

    /** The last check for each key, to be repeated if its process has ended in the meantime. */
    private final Map<String, Request.Check> checks = new ConcurrentHashMap<>();

    public RequestRunner(Optional<BiFunction<byte[], Consumer<String>, Optional<byte[]>>> process) {
        this.process = process;
    }

    public static RequestRunner inThisJvm() {
        return new RequestRunner(Optional.empty());
    }

    /** Runs a request that prints nothing. */
    public <R> R run(Request<R> request) {
        return run(request, line -> {});
    }

    /**
     * Returns the result of a request, or throws its exception.
     *
     * @throws ConfigurationException also if the process is lost
     */
    public <R> R run(Request<R> request, Consumer<String> log) {
        if (request instanceof Request.Check check) {
            checks.put(check.key(), check);
        }
        try {
            return runOnce(request, log);
        } catch (MissingCheckException missing) {
            Request.Check check = checks.get(String.valueOf(missing.getMessage()));
            if (check == null) {
                throw new IllegalStateException(
                        "An internal error stopped Fencing: please report this stack trace.", missing);
            }
            runOnce(check, log);
            return runOnce(request, log);
        }
    }

    @SuppressWarnings("unchecked") // The process has run this very request.
    private <R> R runOnce(Request<R> request, Consumer<String> log) {
        Optional<Object> reply = process.flatMap(other -> other.apply(ValueCodec.encode(request), log))
                .map(ValueCodec::decode);
        if (reply.isEmpty()) {
            return request.run(new Request.Context(runs, log));
        }
        if (reply.get() instanceof FailureReply thrown) {
            throw thrown.exception();
        }
        return (R) reply.get();
    }
}
