package dev.fencing.runtime.internal.startup;

import java.util.List;
import java.util.function.Supplier;

/** Detects test runners on the call stack, because their jars may be on a production class path too. */
public final class TestRunners {

    private static final List<String> PACKAGES =
            List.of("org.junit.", "org.testng.", "org.springframework.test.", "io.cucumber.");

    private TestRunners() {}

    public static boolean isCalledByTest() {
        return StackWalker.getInstance().walk(frames -> frames.anyMatch(frame -> isRunner(frame) || isAsTest(frame)));
    }

    /** Runs a step as if a test had called it. The caller has other evidence that this is no production start. */
    public static <T> T asTest(Supplier<T> step) {
        return step.get();
    }

    public static boolean isRunner(StackWalker.StackFrame frame) {
        return PACKAGES.stream().anyMatch(frame.getClassName()::startsWith);
    }

    private static boolean isAsTest(StackWalker.StackFrame frame) {
        return frame.getClassName().equals(TestRunners.class.getName())
                && frame.getMethodName().equals("asTest");
    }
}
