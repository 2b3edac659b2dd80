package dev.fencing.runtime.spring;

import dev.fencing.runtime.CurrentJob;
import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.events.LogLimit;
import dev.fencing.runtime.internal.job.DeclaredJobs;
import dev.fencing.runtime.internal.job.JobOptions;
import dev.fencing.runtime.internal.job.Origin;
import dev.fencing.runtime.internal.job.Resumption;
import dev.fencing.runtime.internal.job.Standbys;
import dev.fencing.runtime.internal.job.Timer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.util.ReflectionUtils;

/**
 * Tells the job core which jobs this application resumes, when their timers could fire, and how to call them again.
 * Such a call is an ordinary one: it goes through the application's scheduler and the bean's whole proxy, so it has the
 * same aspects, error handler, observation and shutdown as any other.
 */
final class JobRecovery {

    private static final Logger LOGGER = System.getLogger(FencedJobs.class.getName());

    private final ConfigurableApplicationContext context;
    private final ConfigurableListableBeanFactory beans;
    private final ApplicationState application;
    private final ScheduledTasks tasks;
    private final LogLimit exitWarnings = new LogLimit();

    /** The jobs that have had a timer here. Spring forgets a task when its bean is unscheduled. */
    private final Set<BeanJob> scheduled = ConcurrentHashMap.newKeySet();

    /** The jobs that the application itself has started. A runner may never return, while the timers fire. */
    private final Set<BeanJob> called = ConcurrentHashMap.newKeySet();

    /** The names that the main thread of a service has skipped. That thread may yet close the application. */
    private final Map<JobId, Standbys> skippedByMain = new ConcurrentHashMap<>();

    JobRecovery(ConfigurableApplicationContext context) {
        this.context = context;
        this.beans = context.getBeanFactory();
        this.application = new ApplicationState(context);
        this.tasks = new ScheduledTasks(beans, CronTicks::install);
    }

    /**
     * Starts when the singletons exist. It registers itself only now, so that no condition of the application sees it,
     * and so that its listener comes after those of the application.
     *
     * @param isTest whether only skipped calls stand by, so that a job which a test lets fail does not run again
     */
    void start(List<BeanJob> jobs, boolean isTest) {
        if (!jobs.isEmpty()) {
            beans.registerSingleton(ScheduledTasks.class.getName(), tasks);
        }
        Optional<Standbys> standbys = jobs.stream()
                .filter(job -> job.method().options().standsBy())
                .findFirst()
                .map(job -> job.runner().standbys());
        context.addApplicationListener(new Listener(Ordered.LOWEST_PRECEDENCE, event -> {
            application.after(event);
            if (event instanceof ContextRefreshedEvent && context.equals(event.getSource())) {
                jobs.stream()
                        .findFirst()
                        .ifPresent(any -> any.runner()
                                .declare(
                                        jobs.stream()
                                                .map(job -> declare(job, jobs))
                                                .toList(),
                                        !isTest));
            }
        }));
        // This comes first, because the scheduler takes no more tasks once it has seen the event.
        context.addApplicationListener(new Listener(Ordered.HIGHEST_PRECEDENCE, event -> {
            if (event instanceof ContextClosedEvent && context.equals(event.getSource())) {
                if (application.isInMain()) {
                    skippedByMain.forEach((name, watch) -> watch.awaitCall(name));
                }
                standbys.ifPresent(Standbys::stop);
            }
        }));
    }

    /** Says what a call of a job is to do if its name is held. */
    Origin originOf(BeanJob job, String name, MethodInvocation invocation) {
        Instant time = CallEntry.time(invocation);
        Optional<Resumption> resumption = CallEntry.resumption(job, invocation);
        if (resumption.isPresent()) {
            return new Origin.Resumed(time, resumption.get());
        }
        if (job.method().options().standsBy()) {
            if (!application.isInStartupOrMain()) {
                called.add(job);
            } else if (CurrentJob.execution().isEmpty()
                    && !job.jobs().isRunningHere(name)
                    && !application.isService()) {
                // A job or a main method that has started the other run itself would wait for its own next step.
                return new Origin.BeforeExit(time);
            }
        }
        Object proxy = ((ProxyMethodInvocation) invocation).getProxy();
        Method method = invocation.getMethod();
        @Nullable Object[] arguments = CallEntry.arguments(invocation);
        return new Origin.Ordinary(time, new JobTimer(job, () -> callProxy(job, proxy, method, arguments)));
    }

    /** A skipped call of the main thread may have been the only purpose of this process. */
    void skipped(BeanJob job, String name) {
        JobOptions options = job.method().options();
        if (options.standsBy() && application.isInMain() && !job.jobs().isRunningHere(name)) {
            skippedByMain.put(JobId.of(name), job.runner().standbys());
        } else if (options.ifTaken() == JobOptions.IfTaken.SKIP
                && application.isInStartupOrMain()
                && !application.isService()
                && exitWarnings.admit(job.method().name().template()).isPresent()
                && !job.jobs().isDone(name)) {
            LOGGER.log(
                    Level.WARNING,
                    "The main thread has skipped the job " + JobId.of(name).printable() + ", whose run has not"
                            + " finished and may have died. If this process exits now, nobody finishes that run. With"
                            + " resume = AFTER_CRASH, this call would wait for the run, and take over if necessary.");
        }
    }

    private DeclaredJobs.Job declare(BeanJob job, List<BeanJob> all) {
        if (!tasks.of(job).isEmpty()) {
            scheduled.add(job);
        }
        JobName name = job.method().name();
        Method method = job.method().method();
        if (job.method().options().resumesAfterCrash()
                && !scheduled.contains(job)
                && JobOwners.timers(method).findAny().isEmpty()
                && tasks.hasOpaqueTask()) {
            LOGGER.log(
                    Level.WARNING,
                    "The job " + name.template()
                            + " has resume = AFTER_CRASH, but no @Scheduled, and Fencing cannot see what a SchedulingConfigurer calls."
                            + " A lost run is resumed only by an instance whose own call was skipped, and not after a restart. Put @Scheduled on the job's method.");
        }
        // Another scheduler may call the job. A method for repairs tells its caller whether it has run.
        boolean isOnlyJob = all.stream().filter(job::sharesNameWith).count() == 1
                && method.getReturnType() == void.class
                && job.method().options().maySkip();
        boolean isRunnable = name.constant().isPresent()
                && method.getParameterCount() == 0
                && (isOnlyJob || JobOwners.timers(method).findAny().isPresent());
        Runnable call = () -> callProxy(job, beans.getBean(job.beanName()), method, new Object[0]);
        return new DeclaredJobs.Job(
                job.spec(), new JobTimer(job, call), name.constant().map(JobId::of), name::mayBe, isRunnable);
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

    private final class JobTimer implements Timer {

        private final BeanJob job;

        /** What to call if the job has no task. */
        private final Runnable untimed;

        JobTimer(BeanJob job, Runnable untimed) {
            this.job = job;
            this.untimed = untimed;
        }

        @Override
        public State state() {
            List<ScheduledTask> all = tasks.of(job);
            boolean hasStarted = application.isReady() || called.contains(job);
            if (all.isEmpty() && !scheduled.contains(job)) {
                return hasStarted ? State.ABSENT : State.STARTING;
            }
            return all.stream()
                    .filter(task -> !ScheduledTasks.isCancelled(task))
                    .map(ScheduledTasks::initialDelay)
                    .min(Duration::compareTo)
                    .map(delay -> application.hasTimersSince(delay) ? State.ACTIVE : State.NOT_YET)
                    .map(state -> hasStarted ? state : State.STARTING)
                    .orElse(State.CANCELLED);
        }

        @Override
        public void callAgain(Resumption resumption) {
            Runnable call = tasks.of(job).stream()
                    .filter(task -> !ScheduledTasks.isCancelled(task))
                    .findFirst()
                    .map(task -> task.getTask().getRunnable())
                    .orElse(untimed);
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

    private record Listener(int getOrder, Consumer<ApplicationEvent> action)
            implements ApplicationListener<ApplicationEvent>, Ordered {

        @Override
        public void onApplicationEvent(ApplicationEvent event) {
            action.accept(event);
        }

        @Override
        public boolean supportsAsyncExecution() {
            return false;
        }
    }
}
