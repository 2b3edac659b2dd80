package dev.fencing.runtime.spring;

import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.ClassUtils;

/**
 * Lets a fenced job restart a Spring Batch job that an earlier run of the same lease left running, because it was
 * superseded or killed. Other executions are never changed. Boot registers it if Spring Batch is on the class path; in
 * other applications, {@code @Import} this class.
 *
 * <p>A run that has lost its lease cannot update Batch's tables, so its execution stays {@code STARTED}. Fencing
 * therefore records the lease name and the epoch in each execution's context, under {@code fencing.owner}. Before a
 * later run of that name launches the job or looks it up, Fencing marks the abandoned executions and their running
 * steps as {@code FAILED}. It leaves alone an execution that was started under another name or without a lease, and
 * Batch then throws {@code JobExecutionAlreadyRunningException}.
 *
 * <h2>Setup</h2>
 *
 * <p>Launch the Batch job from a {@code @FencedJob} method with {@code transactions = EACH}. Each chunk then commits
 * only while the worker holds the lease. After a takeover, the next run restarts the job after its last committed
 * chunk.
 *
 * <p>Besides the setup for scheduled jobs, you need:
 *
 * <ul>
 *   <li>a synchronous job launcher, which is Boot's default; with an asynchronous one, the execution fails before its
 *       first step;
 *   <li>a JDBC job repository in the lease table's database, as a bean that Boot or one of Batch's configuration
 *       classes or factory beans creates;
 *   <li>the property {@code spring.batch.job.enabled=false}, because Boot otherwise launches the job at startup,
 *       without a lease;
 *   <li>without Boot, this class and a {@code FencingDataSourcePostProcessor}.
 * </ul>
 *
 * <h2>Example</h2>
 *
 * <p>This job imports each file in a folder once. Every worker must see the same files under the same path. Do not give
 * a file the extension {@code .csv} until it is completely written.
 *
 * <pre>{@code
 * @Scheduled(fixedDelay = 60_000)
 * @FencedJob(value = "import", transactions = FencedJob.Transactions.EACH)
 * public void run() throws IOException, JobExecutionException {
 *     try (DirectoryStream<Path> files = Files.newDirectoryStream(inbox, "*.csv")) {
 *         for (Path file : files) {
 *             launch(new JobParametersBuilder()
 *                     .addString("file", file.toString())
 *                     .toJobParameters());
 *         }
 *     }
 * }
 *
 * private void launch(JobParameters parameters) throws JobExecutionException {
 *     try {
 *         JobExecution execution = launcher.run(job, parameters);
 *         if (execution.getStatus() != BatchStatus.COMPLETED) {
 *             throw new JobExecutionException("The import failed: " + execution);
 *         }
 *     } catch (JobInstanceAlreadyCompleteException e) {
 *         // An earlier run has imported this file.
 *     }
 * }
 * }</pre>
 *
 * <p>A run that has lost its lease always throws, whatever Batch's skip and retry policies say. Batch reports other
 * failures only in the status of the {@code JobExecution}, so check that status, as the example does.
 *
 * <p>The example is for Spring Batch 5.2 on Boot 3.5. Batch 6 on Boot 4 is not covered by Fencing's tests, and needs
 * three changes:
 *
 * <ul>
 *   <li>Depend on {@code spring-boot-starter-batch-jdbc}. The plain starter does not store executions, so Batch cannot
 *       restart them.
 *   <li>Call {@code JobOperator.start} instead of {@code JobLauncher.run}. It always begins a new job instance if the
 *       job has an incrementer.
 *   <li>Write {@code .chunk(100).transactionManager(transactions)}. Otherwise a chunk does not run in one transaction.
 * </ul>
 *
 * <h2>Restart</h2>
 *
 * <p>To continue after a takeover, launch the Batch job with the same identifying parameters, such as a file or a date,
 * or call {@code JobOperator.restart}. With new parameters, such as a timestamp, Batch starts again from the first
 * item.
 *
 * <h2>Multi-threaded steps</h2>
 *
 * <p>A multi-threaded step, a partitioned step and a split all run on an executor. Their commits are fenced only if you
 * give it a task decorator that carries the job, with {@code executor.setTaskDecorator(CurrentJob::carry)}. The checks
 * still report the writes of every step. Give those steps an allowance. It also hides a launch outside a fenced job, so
 * let the guards enforce.
 *
 * <p>A partitioned step restarts each partition after its last committed chunk. In a multi-threaded step of Batch 5,
 * chunks can commit in any order. Set {@code saveState(false)} on the reader, and read only the items that are not yet
 * done.
 *
 * <h2>Limits</h2>
 *
 * <ul>
 *   <li>Remote partitions and remote chunks run in other processes, and are not fenced. Nor are writes to files.
 *   <li>If Batch's tables are in another database, the chunks are still fenced, but an abandoned execution is not
 *       restarted.
 *   <li>Batch sets the status {@code UNKNOWN} when it cannot save a step's state. You must resolve that status by hand.
 *   <li>Batch 6.0 creates a job instance and its first execution in separate transactions. If a worker stops between
 *       them, Batch reports "Cannot find any job execution for job instance" until you delete that instance. Batch 5.2
 *       and 6.1 use one transaction.
 * </ul>
 */
public final class SpringBatchPostProcessor implements BeanPostProcessor, BeanFactoryAware, PriorityOrdered {
    private static final String REPOSITORY = "org.springframework.batch.core.repository.JobRepository";

    /** Only Spring Batch 5 has this type. From version 6, the repository has its methods. */
    private static final String EXPLORER = "org.springframework.batch.core.explore.JobExplorer";

    private @Nullable BeanFactory beans;

    /** Creates the post-processor. */
    public SpringBatchPostProcessor() {}

    @Override
    public void setBeanFactory(BeanFactory beanFactory) {
        beans = beanFactory;
    }

    /** Runs first, so that it gets Batch's own transactional proxy before another post-processor wraps that. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!(bean instanceof Advised proxy) || proxy.isFrozen()) {
            return bean;
        }
        Supplier<Optional<BatchObject>> self = () -> Optional.of(new BatchObject(bean));
        if (implementsInterface(bean, REPOSITORY)) {
            boolean isExplorer = ClassUtils.hasMethod(bean.getClass(), "findRunningJobExecutions", String.class);
            // Recovery runs before the repository's transaction begins, and ownership inside it.
            proxy.addAdvice(0, new BatchRecovery(self, isExplorer ? self : () -> uniqueBean(EXPLORER, bean)));
            proxy.addAdvice(new BatchOwnership());
        } else if (implementsInterface(bean, EXPLORER)) {
            proxy.addAdvice(0, new BatchRecovery(() -> uniqueBean(REPOSITORY, bean), self));
        }
        return bean;
    }

    private Optional<BatchObject> uniqueBean(String typeName, Object batchBean) {
        Class<?> type =
                ClassUtils.resolveClassName(typeName, batchBean.getClass().getClassLoader());
        return Optional.ofNullable(beans)
                .map(factory -> factory.getBeanProvider(type).getIfUnique())
                .map(BatchObject::new);
    }

    private static boolean implementsInterface(Object bean, String name) {
        return ClassUtils.getAllInterfacesAsSet(bean).stream()
                .anyMatch(type -> type.getName().equals(name));
    }
}
