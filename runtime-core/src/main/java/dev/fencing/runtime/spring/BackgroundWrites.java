package dev.fencing.runtime.spring;

import dev.fencing.runtime.internal.startup.TestRunners;
import java.lang.StackWalker.StackFrame;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Reports a non-job writer that writes on a thread that is neither in a job nor serving a request. A job may have
 * handed its work to that thread in a way that the checks did not see, and then the write is not fenced. Thread-safe.
 */
final class BackgroundWrites {

    static final String PROPERTY = "fencing.runtime.refuse-background-writes";

    private static final String REQUEST_HOLDER = "org.springframework.web.context.request.RequestContextHolder";

    /** Code that serves a request without binding it to the thread, as Spring MVC does. */
    private static final List<String> SERVERS = List.of(
            "jakarta.servlet.",
            "org.apache.catalina.",
            "org.apache.tomcat.websocket.",
            "org.springframework.web.filter.",
            "org.springframework.web.reactive.result.",
            "org.springframework.web.socket.",
            "org.springframework.messaging.simp.",
            "org.springframework.graphql.data.",
            "org.springframework.shell.",
            "io.grpc.stub.ServerCalls",
            "org.apache.dubbo.rpc.",
            "com.sun.jmx.");

    /** The frames between the application and the bean that it calls. */
    private static final List<String> PLUMBING =
            List.of("java.", "jdk.", "sun.", "org.springframework.", "org.aspectj.", "dev.fencing.runtime.");

    private record CallSite(Method writer, String caller) {}

    private final @Nullable Method currentRequest;
    private final Set<CallSite> logged = ConcurrentHashMap.newKeySet();
    private final LongAdder count = new LongAdder();
    private volatile boolean refuses;

    BackgroundWrites() {
        ClassLoader loader = ClassUtils.getDefaultClassLoader();
        currentRequest = ClassUtils.isPresent(REQUEST_HOLDER, loader)
                ? ReflectionUtils.findMethod(
                        ClassUtils.resolveClassName(REQUEST_HOLDER, loader), "getRequestAttributes")
                : null;
    }

    void setRefuses(boolean refuses) {
        this.refuses = refuses;
    }

    long count() {
        return count.sum();
    }

    /** Called outside jobs, before a write of this method. A request of Spring MVC costs no walk of the stack. */
    void check(Method writer) {
        if (currentRequest != null && ReflectionUtils.invokeMethod(currentRequest, null) != null) {
            return;
        }
        List<StackFrame> stack = StackWalker.getInstance().walk(frames -> frames.toList());
        if (stack.stream().anyMatch(frame -> isIn(SERVERS, frame) || TestRunners.isRunner(frame))) {
            return;
        }
        count.increment();
        boolean isFirst = logged.add(new CallSite(writer, caller(stack)));
        if (isFirst || refuses) {
            IllegalStateException problem = new IllegalStateException(message(writer));
            if (isFirst) {
                System.getLogger(NonJobWriterPostProcessor.class.getName())
                        .log(Level.WARNING, problem.getMessage(), problem);
            }
            if (refuses) {
                throw problem;
            }
        }
    }

    private String message(Method writer) {
        return "The @NonJobWriter " + writer.getDeclaringClass().getName() + "." + writer.getName()
                + " writes on the thread " + Thread.currentThread().getName()
                + ", which is neither in a job nor serving a request, so no lease fences the write."
                + " If the work belongs to a job, do it on the job's thread, pass the task through CurrentJob.carry, or"
                + " annotate it with @FencedJob. If a stale write does no harm, set background = true in @NonJobWriter."
                + (refuses ? " The write is refused, because " + PROPERTY + " is true." : "");
    }

    /**
     * Returns where the application called the innermost non-job writer. If that has returned, as when its caller's
     * transaction is flushed, or if a framework called it, this is empty.
     */
    private static String caller(List<StackFrame> stack) {
        return stack.stream()
                .dropWhile(frame -> !frame.getClassName().equals(NonJobCall.class.getName())
                        || !frame.getMethodName().equals("proceed"))
                .filter(frame ->
                        !isIn(PLUMBING, frame) && !frame.getClassName().contains(ClassUtils.CGLIB_CLASS_SEPARATOR))
                .findFirst()
                .map(StackFrame::toString)
                .orElse("");
    }

    private static boolean isIn(List<String> prefixes, StackFrame frame) {
        return prefixes.stream().anyMatch(frame.getClassName()::startsWith);
    }
}
