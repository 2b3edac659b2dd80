package dev.fencing.runtime.spring;

import dev.fencing.runtime.CurrentJob;
import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.events.LogLimit;
import dev.fencing.runtime.internal.standby.Origin;
import dev.fencing.runtime.internal.standby.Resumption;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.util.ReflectionUtils;

/**
 * Calls a job with {@code STAND_BY} again when the runtime has found its run unfinished. The call is an ordinary one:
 * it goes through the application's scheduler and the bean's whole proxy, so it has the same aspects, error handler,
 * observation and shutdown as any other.
 */
final class JobRecovery {

    private static final Logger LOGGER = System.getLogger(FencedJobs.class.getName());

    private final ConfigurableApplicationContext context;
    private final ConfigurableListableBeanFactory beans;
    private final MainThread mainThread = new MainThread();
    private final ScheduledTasks tasks;
    private final LogLimit exitWarnings = new LogLimit();

    JobRecovery(ConfigurableApplicationContext context) {
        this.context = context;
        this.beans = context.getBeanFactory();
        this.tasks = new ScheduledTasks(beans);
    }

    /**
     * Starts when the singletons exist. It registers itself only now, so that no condition of the application sees it.
     *
     * @param isTest whether only skipped calls stand by, so that a job which a test lets fail does not run again
     */
    void start(List<BeanJob> jobs, boolean isTest) {
        List<BeanJob> standingBy =
                jobs.stream().filter(job -> job.method().standsBy()).toList();
        if (standingBy.isEmpty()) {
            return;
        }
        beans.registerSingleton(ScheduledTasks.class.getName(), tasks);
        Map<String, List<BeanJob>> byName = jobs.stream()
                .filter(job -> job.method().name().constant().isPresent())
                .collect(Collectors.groupingBy(job -> job.method().name().template()));
        byName.values().removeIf(sharing -> sharing.stream().noneMatch(standingBy::contains));
        byName.values().stream()
                .filter(sharing -> sharing.size() > 1)
                .forEach(sharing -> sharing.forEach(BeanJob::markRuns));
        context.addApplicationListener(new ApplicationListener<ApplicationContextEvent>() {
            @Override
            public void onApplicationEvent(ApplicationContextEvent event) {
                if (!event.getApplicationContext().equals(context)) {
                    return;
                }
                if (event instanceof ContextRefreshedEvent && !isTest) {
                    byName.forEach(JobRecovery.this::watch);
                    standingBy.stream()
                            .filter(job -> job.method().name().constant().isEmpty())
                            .forEach(job -> watchFamily(job, jobs));
                } else if (event instanceof ContextClosedEvent) {
                    standingBy.get(0).runner().stopStandingBy();
                }
            }

            @Override
            public boolean supportsAsyncExecution() {
                return false;
            }
        });
    }

    /** Says what a call of a job with {@code STAND_BY} is to do if its name is held. */
    Origin originOf(BeanJob job, String name, MethodInvocation invocation) {
        Optional<Resumption> resumption = CallEntry.resumption(job, invocation);
        if (resumption.isPresent()) {
            return new Origin.Resumed(resumption.get());
        }
        // A job or a main method that has started the other run itself could otherwise wait for its own next step.
        if (CurrentJob.execution().isEmpty()
                && (mainThread.isInRunner()
                        || (mainThread.isInMain() && !job.runner().isRunningHere(name)))) {
            return new Origin.MainThread();
        }
        Object proxy = ((ProxyMethodInvocation) invocation).getProxy();
        Method method = invocation.getMethod();
        @Nullable Object[] arguments = CallEntry.arguments(invocation);
        return new Origin.Repeatable(again ->
                callAgain(job, again, tasks.of(job).orElse(() -> callProxy(job, proxy, method, arguments))));
    }

    /** Warns if a call with {@code SKIP} may have been the only purpose of this process. */
    void warnIfLastCall(BeanJob job, String name) {
        boolean isServer = beans.getRegisteredScope("request") != null;
        if (!isServer
                && (mainThread.isInMain() || mainThread.isInRunner())
                && exitWarnings.admit(job.method().name().template()).isPresent()
                && !job.runner().isDone(name)) {
            LOGGER.log(
                    Level.WARNING,
                    "The main thread has skipped the job " + JobId.of(name).printable() + ", whose run has not"
                            + " finished and may have died. If this process exits now, nobody finishes that run. With ifTaken"
                            + " = STAND_BY, this call would wait for the run, and take over if necessary.");
        }
    }

    private void watch(String name, List<BeanJob> sharing) {
        BeanJob first = sharing.stream()
                .filter(job -> job.method().standsBy())
                .findFirst()
                .orElseThrow();
        first.runner().watch(name, worker -> callerOf(sharing, worker));
    }

    /** Leaves out a name that another job could have too, since the row does not show whose run it is. */
    private void watchFamily(BeanJob job, List<BeanJob> all) {
        JobName template = job.method().name();
        List<JobName> others = all.stream()
                .filter(other -> !other.method().standsBy()
                        || other.method().name().constant().isPresent())
                .map(other -> other.method().name())
                .toList();
        job.runner()
                .watch(
                        name -> template.mayBe(name) && others.stream().noneMatch(other -> other.mayBe(name)),
                        worker -> callerOf(List.of(job), worker));
    }

    /** If the row does not say which of several methods has begun the run, only a single scheduled one is certain. */
    private Optional<Origin.Caller> callerOf(List<BeanJob> sharing, String worker) {
        List<BeanJob> scheduled = sharing.stream()
                .filter(job -> sharing.size() == 1 || !BeanJob.isMarked(worker) || job.hasMarked(worker))
                .filter(job -> tasks.of(job).isPresent())
                .toList();
        if (scheduled.size() != 1 || !scheduled.get(0).method().standsBy()) {
            return Optional.empty();
        }
        BeanJob job = scheduled.get(0);
        return tasks.of(job).map(task -> again -> callAgain(job, again, task));
    }

    private void callAgain(BeanJob job, Resumption resumption, Runnable call) {
        Optional<TaskScheduler> scheduler = tasks.scheduler();
        Runnable repetition = new Repetition(job, resumption, call);
        if (scheduler.isPresent()) {
            var unused = scheduler
                    .get()
                    .schedule(repetition, scheduler.get().getClock().instant());
        } else {
            resumption.runOnNewThread(Executors.callable(repetition));
        }
    }

    /** Prefers the bean as others inject it, which may be a further proxy around the one that has the job's advice. */
    private void callProxy(BeanJob job, Object proxy, Method method, @Nullable Object[] arguments) {
        Object outer = beans.getSingleton(job.beanName());
        Object bean = outer != null && job.belongsTo(outer) ? outer : proxy;
        try {
            AopUtils.invokeJoinpointUsingReflection(
                    bean, AopUtils.selectInvocableMethod(method, bean.getClass()), arguments.clone());
        } catch (Throwable e) {
            ReflectionUtils.rethrowRuntimeException(e);
        }
    }

    private record Repetition(BeanJob job, Resumption resumption, Runnable call) implements SchedulingAwareRunnable {

        @Override
        public void run() {
            CallEntry.repeat(job, resumption, call);
        }

        /** The scheduler that {@code @Scheduled} names. */
        @Override
        public @Nullable String getQualifier() {
            return call instanceof SchedulingAwareRunnable task ? task.getQualifier() : null;
        }
    }
}
