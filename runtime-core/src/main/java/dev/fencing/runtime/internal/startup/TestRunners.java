package dev.fencing.runtime.internal.startup;

import java.util.List;

/** Detects test runners on the call stack, because their jars may be on a production class path too. */
public final class TestRunners {

    private static final List<String> PACKAGES =
            List.of("org.junit.", "org.testng.", "org.springframework.test.", "io.cucumber.");

    private TestRunners() {}

    public static boolean isCalledByTest() {
        return StackWalker.getInstance().walk(frames -> frames.anyMatch(TestRunners::isRunner));
    }

    public static boolean isRunner(StackWalker.StackFrame frame) {
        return PACKAGES.stream().anyMatch(frame.getClassName()::startsWith);
    }
}
