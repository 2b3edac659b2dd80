package dev.fencing.runtime.spring;

import dev.fencing.runtime.CurrentJob;
import dev.fencing.runtime.Execution;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.core.log.LogAccessor;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Before a fenced job launches or looks up a Spring Batch job, marks the executions that earlier runs of its lease have
 * abandoned as FAILED. Those runs can commit nothing more, so they cannot do that themselves.
 */
final class BatchRecovery implements MethodInterceptor {
    private static final LogAccessor LOGGER = new LogAccessor(SpringBatchPostProcessor.class);

    /** The calls with which a launch, or an application's own check before it, begins. Each takes the job's name. */
    private static final Set<String> LOOKUPS = Set.of(
            "createJobExecution",
            "findRunningJobExecutions",
            "getJobInstance",
            "getJobInstances",
            "getLastJobExecution",
            "getLastJobInstance");

    /** Set during a recovery, whose own lookups pass through this interceptor too. */
    private static final ThreadLocal<@Nullable Boolean> IS_RECOVERING = new ThreadLocal<>();

    private final Supplier<Optional<BatchObject>> repositories;
    private final Supplier<Optional<BatchObject>> explorers;

    BatchRecovery(Supplier<Optional<BatchObject>> repositories, Supplier<Optional<BatchObject>> explorers) {
        this.repositories = repositories;
        this.explorers = explorers;
    }

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        Optional<Execution> job = CurrentJob.execution();
        // A recovery commits by itself. It must not become part of a chunk or of the caller's transaction.
        if (job.isPresent()
                && LOOKUPS.contains(call.getMethod().getName())
                && call.getArguments()[0] instanceof String name
                && IS_RECOVERING.get() == null
                && !TransactionSynchronizationManager.isActualTransactionActive()) {
            IS_RECOVERING.set(true);
            try {
                recover(BatchOwner.of(job.get().token()), name, parameters(call));
            } finally {
                IS_RECOVERING.remove();
            }
        }
        return call.proceed();
    }

    private static Optional<Object> parameters(MethodInvocation call) {
        Class<?>[] types = call.getMethod().getParameterTypes();
        return types.length == 2 && types[1].getSimpleName().equals("JobParameters")
                ? Optional.ofNullable(call.getArguments()[1])
                : Optional.empty();
    }

    private void recover(BatchOwner successor, String name, Optional<Object> requestedParameters) {
        Optional<BatchObject> repository = repositories.get();
        if (repository.isEmpty()) {
            return;
        }
        List<Object> instances = new ArrayList<>(parametersOfAbandoned(successor, name));
        requestedParameters.ifPresent(instances::add);
        for (Object parameters : instances) {
            // Read each execution from the repository that will update it: the explorer may belong to another one.
            repository
                    .get()
                    .find("getLastJobExecution", name, parameters)
                    .filter(successor::supersedes)
                    .ifPresent(execution -> fail(execution, repository.get(), successor));
        }
    }

    /** Finds the abandoned executions of all instances. A launch with an incrementer never asks for those again. */
    private List<Object> parametersOfAbandoned(BatchOwner successor, String name) {
        try {
            return explorers.get().stream()
                    .flatMap(explorer -> explorer.list("findRunningJobExecutions", name).stream())
                    .filter(successor::supersedes)
                    .map(execution -> execution.get("getJobParameters").target())
                    .toList();
        } catch (RuntimeException e) {
            // An old execution whose context can no longer be deserialized must not prevent every launch.
            CurrentJob.execution().ifPresent(Execution::throwIfCancelled);
            LOGGER.warn(e, "The running executions of the Spring Batch job " + name + " could not be read.");
            return List.of();
        }
    }

    /** Updates the job last, so that the next run finishes a recovery that is interrupted. */
    private static void fail(BatchObject execution, BatchObject repository, BatchOwner successor) {
        String reason =
                "Abandoned by its worker; epoch " + successor.epoch() + " of " + successor.lease() + " has taken over.";
        Stream<BatchObject> runningSteps = execution.list("getStepExecutions").stream()
                .filter(step -> step.get("getStatus").is("isRunning"));
        for (BatchObject each :
                Stream.concat(runningSteps, Stream.of(execution)).toList()) {
            BatchObject exitStatus =
                    each.get("getExitStatus").get("replaceExitCode", "FAILED").get("addExitDescription", reason);
            each.call(
                    "setStatus", each.get("getStatus").get("valueOf", "FAILED").target());
            each.call("setExitStatus", exitStatus.target());
            each.call("setEndTime", LocalDateTime.now(ZoneId.systemDefault()));
            repository.call("update", each.target());
        }
        LOGGER.info(
                "Marked the Spring Batch execution " + execution.get("getId").target() + " as FAILED. " + reason);
    }
}
