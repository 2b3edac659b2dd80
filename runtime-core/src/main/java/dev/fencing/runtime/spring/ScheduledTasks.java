package dev.fencing.runtime.spring;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.DelayedTask;
import org.springframework.scheduling.config.IntervalTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ReflectionUtils;

/** Finds the task that Spring has scheduled for a job in this instance, and the scheduler that runs it. */
final class ScheduledTasks implements SchedulingConfigurer {

    /** Spring wraps a task's method in a class that does not expose it. */
    static final String WRAPPER = "org.springframework.scheduling.config.Task$OutcomeTrackingRunnable";

    private final ConfigurableListableBeanFactory beans;
    private final Consumer<ScheduledTaskRegistrar> beforeStart;
    private volatile @Nullable ScheduledTaskRegistrar registrar;

    /** @param beforeStart gets the registrar when its scheduler has been chosen, and no timer runs yet */
    ScheduledTasks(ConfigurableListableBeanFactory beans, Consumer<ScheduledTaskRegistrar> beforeStart) {
        this.beans = beans;
        this.beforeStart = beforeStart;
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
        registrar = tasks;
        // This configurer is registered last, so the others have chosen the scheduler.
        beforeStart.accept(tasks);
    }

    /** Returns the scheduler of {@code @Scheduled} methods, which another configurer may have chosen. */
    Optional<TaskScheduler> scheduler() {
        return Optional.ofNullable(registrar)
                .map(ScheduledTaskRegistrar::getScheduler)
                .or(() -> Optional.ofNullable(
                        beans.getBeanProvider(TaskScheduler.class).getIfUnique()));
    }

    /** Returns none if the method has no schedule here, as with a cron of "-" or without scheduling. */
    List<ScheduledTask> of(BeanJob job) {
        return all().filter(task -> unwrap(task.getTask().getRunnable()) instanceof ScheduledMethodRunnable call
                        && job.isCalledBy(call.getTarget(), call.getMethod()))
                .toList();
    }

    /** Whether a {@code SchedulingConfigurer} has added a task, which does not show what it calls. */
    boolean hasOpaqueTask() {
        return all().anyMatch(task -> !(unwrap(task.getTask().getRunnable()) instanceof ScheduledMethodRunnable));
    }

    private Stream<ScheduledTask> all() {
        return beans.getBeansOfType(ScheduledTaskHolder.class, false, false).values().stream()
                .flatMap(holder -> holder.getScheduledTasks().stream());
    }

    /** Spring does not expose a task's future. */
    static boolean isCancelled(ScheduledTask task) {
        return field(task, ScheduledFuture.class) instanceof Future<?> future && future.isCancelled();
    }

    static Duration initialDelay(ScheduledTask scheduled) {
        if (scheduled.getTask() instanceof IntervalTask task) {
            return task.getInitialDelayDuration();
        }
        return scheduled.getTask() instanceof DelayedTask task ? task.getInitialDelayDuration() : Duration.ZERO;
    }

    static @Nullable Object unwrap(Runnable task) {
        return task.getClass().getName().equals(WRAPPER) ? field(task, Runnable.class) : task;
    }

    private static @Nullable Object field(Object holder, Class<?> type) {
        Field field = ReflectionUtils.findField(holder.getClass(), null, type);
        if (field == null) {
            return null;
        }
        ReflectionUtils.makeAccessible(field);
        return ReflectionUtils.getField(field, holder);
    }
}
