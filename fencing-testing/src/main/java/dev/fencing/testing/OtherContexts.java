package dev.fencing.testing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.TaskScheduler;

/**
 * Knows the Boot applications of this JVM, through {@code spring.factories}. Spring caches the context of an earlier
 * test, and before version 7 lets it go on polling, so that it would take the test's job.
 */
final class OtherContexts implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final long SECONDS_FOR_RUNNING_TASKS = 5;
    private static final Set<ConfigurableApplicationContext> ALL =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        ALL.add(context);
    }

    /** Pauses the schedulers of the others that may use the same database, and returns the step that resumes them. */
    static Runnable pause(Environment own) {
        List<SmartLifecycle> paused = new ArrayList<>();
        for (ConfigurableApplicationContext other : List.copyOf(ALL)) {
            if (!other.isActive()
                    || !other.isRunning()
                    || other.getEnvironment().equals(own)
                    || !urlOf(own).equals(urlOf(other.getEnvironment()))) {
                continue;
            }
            for (TaskScheduler each :
                    other.getBeansOfType(TaskScheduler.class, false, false).values()) {
                if (each instanceof SmartLifecycle scheduler && scheduler.isRunning()) {
                    CompletableFuture<Boolean> isIdle = new CompletableFuture<>();
                    scheduler.stop(() -> isIdle.complete(true));
                    paused.add(scheduler);
                    isIdle.completeOnTimeout(false, SECONDS_FOR_RUNNING_TASKS, TimeUnit.SECONDS)
                            .join();
                }
            }
        }
        return () -> paused.forEach(SmartLifecycle::start);
    }

    /** Unlike getProperty, this tolerates a placeholder that only production sets. */
    private static String urlOf(Environment environment) {
        return environment.resolvePlaceholders("${spring.datasource.url:}");
    }
}
