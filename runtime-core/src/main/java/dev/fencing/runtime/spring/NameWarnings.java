package dev.fencing.runtime.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.IntStream;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.util.ClassUtils;

/** Warns at startup of a name that would drop calls, or make each of them fail. */
final class NameWarnings {

    private static final Logger LOGGER = System.getLogger(FencedJobs.class.getName());

    /** A framework passes objects of these packages to every call. They do not say which work is to be done. */
    private static final List<String> CONTEXT_PACKAGES = List.of(
            "org.springframework.boot.",
            "org.springframework.context.",
            "org.springframework.batch.",
            "org.quartz.",
            "org.jobrunr.",
            "com.github.kagkarlsson.");

    private NameWarnings() {}

    static void log(JobMethod job) {
        Method method = job.method();
        String subject = "The @FencedJob " + method.getDeclaringClass().getName() + "." + method.getName();
        Class<?>[] types = method.getParameterTypes();
        for (int index : job.name().wholeParameters()) {
            if (NameText.refuses(types[index])) {
                LOGGER.log(
                        Level.WARNING,
                        subject + " will throw at every call, because a name cannot contain a " + types[index].getName()
                                + ". Use its id, as in " + expression(method, index) + ".");
            }
        }
        if (job.name().constant().isPresent() && job.maySkip()) {
            IntStream.range(0, types.length)
                    .filter(index -> isData(types[index]))
                    .findFirst()
                    .ifPresent(index -> LOGGER.log(
                            Level.WARNING,
                            subject + " has parameters, but all its calls share one name."
                                    + " A call is skipped while another has that name, and its work is then never done."
                                    + " Build the name from the parameter, as in \""
                                    + job.name().template() + "-"
                                    + expression(method, index) + "\", or use ifTaken = WAIT without a minInterval."));
        }
    }

    static boolean isData(Class<?> type) {
        return type != String[].class && CONTEXT_PACKAGES.stream().noneMatch(type.getName()::startsWith);
    }

    private static String expression(Method method, int index) {
        String[] names = new DefaultParameterNameDiscoverer().getParameterNames(method);
        Class<?> type = method.getParameterTypes()[index];
        boolean hasId = ClassUtils.hasMethod(type, "getId") || ClassUtils.hasMethod(type, "id");
        return "#{#" + (names == null ? "p" + index : names[index]) + (hasId || NameText.refuses(type) ? ".id}" : "}");
    }
}
