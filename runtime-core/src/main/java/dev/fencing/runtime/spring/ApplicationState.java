package dev.fencing.runtime.spring;

import dev.fencing.runtime.internal.jdbc.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/**
 * Knows whether the application has finished starting, and whether it exits afterwards, as one does that a Kubernetes
 * CronJob has started. Create it on the thread that starts the application.
 */
final class ApplicationState {

    private static final String BOOT = "org.springframework.boot.";
    private static final List<String> FRAMEWORKS =
            List.of("org.springframework.", "dev.fencing.runtime.", "java.", "jdk.");

    /** Whatever takes in work starts last: web servers in this phase, then listener containers and Quartz. */
    private static final int FIRST_PHASE_OF_SERVERS = SmartLifecycle.DEFAULT_PHASE - 2048;

    private final ConfigurableApplicationContext context;
    private final ConfigurableListableBeanFactory beans;
    private final Thread starter = Thread.currentThread();

    /**
     * False in a test or an application server, whose thread goes on to other work. Spring's lifecycle cannot tell
     * that, because it does not cover the code that runs after startup.
     */
    private final boolean isStartedByMain = StackWalker.getInstance()
            .walk(frames -> frames.filter(frame -> FRAMEWORKS.stream().noneMatch(frame.getClassName()::startsWith))
                    .findFirst()
                    .filter(frame -> frame.getMethodName().equals("main"))
                    .isPresent());

    private volatile Optional<Deadline> refreshed = Optional.empty();
    private volatile boolean hasRunRunners;
    private volatile boolean isReady;
    private volatile boolean hasFailed;

    ApplicationState(ConfigurableApplicationContext context) {
        this.context = context;
        this.beans = context.getBeanFactory();
    }

    /**
     * Call it after the application's own listeners. Boot publishes the readiness once its runners and all listeners of
     * the ready event have returned. Its types are compared by name, because Boot is optional.
     */
    void after(ApplicationEvent event) {
        String type = event.getClass().getName();
        if (event instanceof ContextRefreshedEvent && context.equals(event.getSource())) {
            refreshed = refreshed.or(() -> Optional.of(Deadline.after(Duration.ZERO)));
            isReady |= !beans.containsSingleton("springApplicationArguments");
        } else if (event instanceof PayloadApplicationEvent<?> change && context.equals(event.getSource())) {
            isReady |= hasRunRunners && change.getPayload().getClass().getName().startsWith(BOOT + "availability.");
        } else {
            hasRunRunners |= type.equals(BOOT + "context.event.ApplicationReadyEvent");
            hasFailed |= type.equals(BOOT + "context.event.ApplicationFailedEvent");
        }
    }

    boolean isReady() {
        return isReady;
    }

    /** Whether Spring started its timers at least this long ago. */
    boolean hasTimersSince(Duration delay) {
        return refreshed
                .filter(start -> start.remaining().negated().compareTo(delay) >= 0)
                .isPresent();
    }

    /** Whether this thread is starting the application, or has done so and goes on in its {@code main} method. */
    boolean isInStartupOrMain() {
        return Thread.currentThread().equals(starter) && (!isReady || isStartedByMain);
    }

    /** Whether this thread has started the application from {@code main}, and that has succeeded so far. */
    boolean isInMain() {
        return Thread.currentThread().equals(starter) && isStartedByMain && !hasFailed;
    }

    /** Whether the process lives on after its startup, to serve requests or messages or to run timers. */
    boolean isService() {
        return beans.getRegisteredScope("request") != null
                || Stream.of(beans.getSingletonNames())
                        .map(beans::getSingleton)
                        .anyMatch(bean -> bean instanceof ScheduledTaskHolder timers
                                ? !timers.getScheduledTasks().isEmpty()
                                : bean instanceof SmartLifecycle server
                                        && !(bean instanceof Executor)
                                        && server.getPhase() >= FIRST_PHASE_OF_SERVERS
                                        && server.isRunning());
    }
}
