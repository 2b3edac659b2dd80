package dev.fencing.runtime.spring;

import dev.fencing.runtime.CurrentJob;
import dev.fencing.runtime.internal.fence.ConnectionFence;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.core.log.LogAccessor;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Records the {@link BatchOwner} of each execution that a fenced job creates, and lets only that run start it. It runs
 * inside the job repository's transaction, so that an execution and its owner are committed together.
 */
final class BatchOwnership implements MethodInterceptor {
    private static final LogAccessor LOGGER = new LogAccessor(SpringBatchPostProcessor.class);

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        String method = call.getMethod().getName();
        if (method.equals("update")
                && call.getMethod().getParameterTypes()[0].getSimpleName().equals("JobExecution")
                && call.getArguments()[0] != null) {
            requireOwnerIfStarted(new BatchObject(call.getArguments()[0]));
        }
        Object result = call.proceed();
        if (method.equals("createJobExecution") && result != null) {
            BatchObject repository = new BatchObject(Objects.requireNonNull(call.getThis()));
            currentOwner().ifPresent(owner -> save(owner, new BatchObject(result), repository));
        }
        return result;
    }

    private static void save(BatchOwner owner, BatchObject execution, BatchObject repository) {
        // If the repository's commits are not fenced, a newer epoch does not prove that the execution has stopped.
        if (!isTransactionFenced()) {
            LOGGER.warn("The job " + owner.lease() + " uses a Spring Batch job repository whose transactions are not"
                    + " fenced, so an execution that it abandons cannot be restarted automatically. Keep Batch's tables"
                    + " in the database of the lease table, and give the repository that pool's transaction manager.");
            return;
        }
        owner.write(execution);
        repository.call("updateExecutionContext", execution.target());
    }

    /** An asynchronous launcher would run the execution unfenced, and the next run would take it for abandoned. */
    private static void requireOwnerIfStarted(BatchObject execution) {
        Optional<BatchOwner> owner = BatchOwner.read(execution);
        if (owner.isPresent()
                && !owner.equals(currentOwner())
                && execution.get("getStatus").target().toString().equals("STARTED")) {
            throw new IllegalStateException("The job " + owner.get().lease() + " launched a Spring Batch job on another"
                    + " thread, where its commits are not fenced. Use a synchronous launcher.");
        }
    }

    private static Optional<BatchOwner> currentOwner() {
        return CurrentJob.execution().map(execution -> BatchOwner.of(execution.token()));
    }

    private static boolean isTransactionFenced() {
        List<ConnectionHolder> holders = TransactionSynchronizationManager.getResourceMap().values().stream()
                .filter(ConnectionHolder.class::isInstance)
                .map(ConnectionHolder.class::cast)
                .toList();
        try {
            for (ConnectionHolder holder : holders) {
                if (!ConnectionFence.isFenced(holder.getConnection())) {
                    return false;
                }
            }
        } catch (SQLException e) {
            throw SpringFailures.translate(e);
        }
        return !holders.isEmpty();
    }
}
