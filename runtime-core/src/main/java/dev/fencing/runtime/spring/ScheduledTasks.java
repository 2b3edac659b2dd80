package dev.fencing.runtime.spring;

import java.lang.reflect.Field;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ReflectionUtils;

/** Finds the task that Spring has scheduled for a job in this instance, and the scheduler that runs it. */
final class ScheduledTasks implements SchedulingConfigurer {

    /** Spring wraps a task's method in a class that does not expose it. */
    static final String WRAPPER = "org.springframework.scheduling.config.Task$OutcomeTrackingRunnable";

    private final ConfigurableListableBeanFactory beans;
    private volatile @Nullable ScheduledTaskRegistrar registrar;

    ScheduledTasks(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
        registrar = tasks;
    }

    /** Returns the scheduler of {@code @Scheduled} methods, which another configurer may have chosen. */
    Optional<TaskScheduler> scheduler() {
        return Optional.ofNullable(registrar)
                .map(ScheduledTaskRegistrar::getScheduler)
                .or(() -> Optional.ofNullable(
                        beans.getBeanProvider(TaskScheduler.class).getIfUnique()));
    }

    /** Returns nothing if the method has no schedule here, as with a cron of "-" or without scheduling. */
    Optional<Runnable> of(BeanJob job) {
        return beans.getBeansOfType(ScheduledTaskHolder.class, false, false).values().stream()
                .flatMap(holder -> holder.getScheduledTasks().stream())
                .map(scheduled -> scheduled.getTask().getRunnable())
                .filter(task -> unwrap(task) instanceof ScheduledMethodRunnable call
                        && job.isCalledBy(call.getTarget(), call.getMethod()))
                .findFirst();
    }

    private static @Nullable Object unwrap(Runnable task) {
        Field inner = task.getClass().getName().equals(WRAPPER)
                ? ReflectionUtils.findField(task.getClass(), null, Runnable.class)
                : null;
        if (inner == null) {
            return task;
        }
        ReflectionUtils.makeAccessible(inner);
        return ReflectionUtils.getField(inner, task);
    }
}
