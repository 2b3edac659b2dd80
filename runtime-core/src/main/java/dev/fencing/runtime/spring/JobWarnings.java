package dev.fencing.runtime.spring;

import dev.fencing.runtime.internal.events.ManualLinks;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/** Warns at startup of settings that would drop calls, make each of them fail, or multiply them. */
final class JobWarnings {

    private static final Logger LOGGER = System.getLogger(FencedJobs.class.getName());

    /** A framework passes objects of these packages to every call. They do not say which work is to be done. */
    private static final List<String> CONTEXT_PACKAGES = List.of(
            "org.springframework.boot.",
            "org.springframework.context.event.",
            "org.springframework.batch.core.",
            "org.quartz.",
            "org.jobrunr.",
            "com.github.kagkarlsson.");

    private static final List<String> RETRIES = List.of(
            "org.springframework.retry.annotation.Retryable",
            "org.springframework.resilience.annotation.Retryable",
            "io.github.resilience4j.retry.annotation.Retry");

    private JobWarnings() {}

    static void log(JobMethod job) {
        Method method = job.method();
        String subject = "The @FencedJob " + method.getDeclaringClass().getName() + "." + method.getName();
        warnOfRetries(job, subject);
        Class<?>[] types = method.getParameterTypes();
        for (int index : job.name().wholeParameters()) {
            if (NameText.refuses(types[index])) {
                LOGGER.log(
                        Level.WARNING,
                        subject + " will throw at every call, because a name cannot contain a " + types[index].getName()
                                + ". Use its id, as in " + expression(method, index) + ".");
            }
        }
        for (Field field : job.name().hiddenFields(method)) {
            LOGGER.log(
                    Level.WARNING,
                    subject + " will throw, because its name cannot read the field "
                            + field.getDeclaringClass().getName() + "." + field.getName() + ". Add a public getter.");
        }
        // A job that states SKIP has accepted that calls are dropped. One that waits has not.
        if (job.name().constant().isPresent()
                && job.options().maySkip()
                && !job.options().returnsAtOnce()) {
            IntStream.range(0, types.length)
                    .filter(index -> isData(method, index))
                    .findFirst()
                    .ifPresent(index -> LOGGER.log(
                            Level.WARNING,
                            subject + " has parameters, but all its calls share one name."
                                    + " A call is skipped during the minInterval of another, and its work is then never done."
                                    + " Build the name from the parameter, as in \""
                                    + job.name().template() + "-"
                                    + expression(method, index) + "\", or remove the minInterval."
                                    + ManualLinks.RENAMING));
        }
    }

    private static void warnOfRetries(JobMethod job, String subject) {
        boolean retries = Stream.of(job.method(), job.method().getDeclaringClass())
                .map(element -> MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY))
                .anyMatch(annotations -> RETRIES.stream().anyMatch(annotations::isPresent));
        if (retries && job.options().repeatsFailures()) {
            LOGGER.log(
                    Level.WARNING,
                    subject + " is retried twice over. With STAND_BY, a run that throws gets "
                            + job.options().maxAttempts() + " attempts, and @Retryable or @Retry repeats each of them."
                            + " Replace ifTaken = STAND_BY with resume = AFTER_CRASH, or set maxAttempts.");
        }
    }

    /** Whether a parameter can say which work is to be done, and does not only describe the run. */
    static boolean isData(Method method, int index) {
        Class<?> type = method.getParameterTypes()[index];
        boolean isCommandLine = type == String[].class && method.getName().equals("run");
        return !isCommandLine && CONTEXT_PACKAGES.stream().noneMatch(type.getName()::startsWith);
    }

    private static String expression(Method method, int index) {
        String[] names = new DefaultParameterNameDiscoverer().getParameterNames(method);
        Class<?> type = method.getParameterTypes()[index];
        boolean hasId = ClassUtils.hasMethod(type, "getId") || ClassUtils.hasMethod(type, "id");
        return "#{#" + (names == null ? "p" + index : names[index]) + (hasId || NameText.refuses(type) ? ".id}" : "}");
    }
}
