package dev.fencing.runtime.spring;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/**
 * Tells each call of a job's cron timer the time for which it was scheduled, which Spring does not. It stands between
 * the registrar and the application's scheduler until those timers have started. Only the scheduler gets the wrapped
 * task, so no other call can pass for the timer's.
 */
final class CronTicks implements TaskScheduler {

    /** The method that a task calls, and its job. */
    private record Target(ScheduledMethodRunnable call, BeanJob job) {}

    private final ScheduledTaskRegistrar registrar;
    private final TaskScheduler scheduler;
    private final IdentityHashMap<Trigger, Target> unscheduled = new IdentityHashMap<>();

    private CronTicks(ScheduledTaskRegistrar registrar, TaskScheduler scheduler) {
        this.registrar = registrar;
        this.scheduler = scheduler;
    }

    /** Call it after the application has chosen its scheduler, and before the registrar starts the timers. */
    static void install(ScheduledTaskRegistrar registrar) {
        TaskScheduler chosen = registrar.getScheduler();
        if (chosen == null) {
            return;
        }
        CronTicks ticks = new CronTicks(registrar, chosen);
        for (CronTask task : registrar.getCronTaskList()) {
            target(task).ifPresent(target -> ticks.unscheduled.put(task.getTrigger(), target));
        }
        if (!ticks.unscheduled.isEmpty()) {
            registrar.setTaskScheduler(ticks);
        }
    }

    @Override
    public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
        Target target = take(trigger);
        if (target != null && trigger instanceof CronTrigger cron) {
            RecordingTrigger times = new RecordingTrigger(cron);
            return scheduler.schedule(new Firing(target, task, times), times);
        }
        return scheduler.schedule(task, trigger);
    }

    @Override
    public Clock getClock() {
        return scheduler.getClock();
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, Instant start) {
        return scheduler.schedule(task, start);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
        return scheduler.scheduleAtFixedRate(task, start, period);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
        return scheduler.scheduleAtFixedRate(task, period);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
        return scheduler.scheduleWithFixedDelay(task, start, delay);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
        return scheduler.scheduleWithFixedDelay(task, delay);
    }

    private static Optional<Target> target(CronTask task) {
        if (!(ScheduledTasks.unwrap(task.getRunnable()) instanceof ScheduledMethodRunnable call)) {
            return Optional.empty();
        }
        return JobProxy.interceptor(call.getTarget()).stream()
                .flatMap(interceptor -> interceptor.jobs().stream())
                .filter(job -> job.isCalledBy(call.getTarget(), call.getMethod()))
                .filter(job -> job.method().runsOncePerTick())
                .findFirst()
                .map(job -> new Target(call, job));
    }

    /** After the last timer, the registrar gets the application's scheduler back, which its code may cast. */
    private synchronized @Nullable Target take(Trigger trigger) {
        Target target = unscheduled.remove(trigger);
        if (target != null && unscheduled.isEmpty()) {
            registrar.setTaskScheduler(scheduler);
        }
        return target;
    }

    /** Schedulers such as ShedLock's look for this superclass, to read the method's annotations. */
    private static final class Firing extends ScheduledMethodRunnable {

        private final BeanJob job;
        private final Runnable task;
        private final RecordingTrigger times;

        Firing(Target target, Runnable task, RecordingTrigger times) {
            super(target.call().getTarget(), target.call().getMethod());
            this.job = target.job();
            this.task = task;
            this.times = times;
        }

        @Override
        public void run() {
            times.takeDue().ifPresentOrElse(time -> CallEntry.fire(job, time, task), task);
        }

        /** The scheduler that {@code @Scheduled} names. */
        @Override
        public @Nullable String getQualifier() {
            return task instanceof SchedulingAwareRunnable named ? named.getQualifier() : null;
        }
    }
}
