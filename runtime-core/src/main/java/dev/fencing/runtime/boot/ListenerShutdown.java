package dev.fencing.runtime.boot;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Finds the moment at which a closing application stops taking messages. Until then, a call that waits for a name must
 * go on waiting: if it threw, the broker would redeliver its message to the same consumer until the attempts ran out.
 *
 * <p>A lifecycle bean cannot find that moment. A container that is stopping waits for its listener, and Spring goes on
 * to the next phase only after that.
 */
final class ListenerShutdown {

    /** Listener containers stop first. Spring Cloud Stream's bindings are the last of them, and have this phase. */
    private static final int LAST_PHASE_OF_LISTENERS = SmartLifecycle.DEFAULT_PHASE - 1000;

    private static final long POLL_MILLIS = 20;

    private ListenerShutdown() {}

    /** Runs the action at once if no listener container is running, and otherwise later, on a thread of its own. */
    static void whenStopped(ConfigurableApplicationContext context, Runnable action) {
        List<SmartLifecycle> containers = Stream.of(context.getBeanFactory().getSingletonNames())
                .map(context.getBeanFactory()::getSingleton)
                .flatMap(bean -> bean instanceof SmartLifecycle lifecycle ? Stream.of(lifecycle) : Stream.empty())
                .filter(bean -> bean.getPhase() >= LAST_PHASE_OF_LISTENERS && bean.isRunning())
                .toList();
        if (containers.isEmpty()) {
            action.run();
            return;
        }
        Thread watch = new Thread(() -> await(context, containers, action), "fencing-shutdown");
        watch.setDaemon(true);
        watch.start();
    }

    private static void await(
            ConfigurableApplicationContext context, List<SmartLifecycle> containers, Runnable action) {
        try {
            while (context.isActive() && containers.stream().anyMatch(SmartLifecycle::isRunning)) {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            action.run();
        }
    }
}
