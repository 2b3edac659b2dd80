package dev.fencing.runtime.spring;

import java.util.List;

/**
 * Recognises the calls after which the process may exit, as one does that a Kubernetes CronJob has started. Create it
 * on the thread that starts the application.
 */
final class MainThread {

    private static final List<String> FRAMEWORKS =
            List.of("org.springframework.", "dev.fencing.runtime.", "java.", "jdk.");

    private final Thread starter = Thread.currentThread();

    /** False in a test or an application server, whose thread goes on to other work. */
    private final boolean isStartedByMain = StackWalker.getInstance()
            .walk(frames -> frames.filter(frame -> FRAMEWORKS.stream().noneMatch(frame.getClassName()::startsWith))
                    .findFirst()
                    .filter(frame -> frame.getMethodName().equals("main"))
                    .isPresent());

    /** Whether the call comes from Boot's startup, as that of a {@code CommandLineRunner} does. */
    boolean isInRunner() {
        return Thread.currentThread().equals(starter)
                && StackWalker.getInstance()
                        .walk(frames -> frames.anyMatch(
                                frame -> frame.getClassName().equals("org.springframework.boot.SpringApplication")));
    }

    /** Whether the call comes from the {@code main} method that has started the application. */
    boolean isInMain() {
        return isStartedByMain && Thread.currentThread().equals(starter);
    }
}
