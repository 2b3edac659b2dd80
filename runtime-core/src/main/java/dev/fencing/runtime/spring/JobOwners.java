package dev.fencing.runtime.spring;

import dev.fencing.runtime.internal.store.WorkerColumn.Owner;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Names the job and the application in a lease row. Rows outlive a release, so none of these hashes may change. */
final class JobOwners {

    /** The worker column has no room for more. */
    private static final int MAX_TIMERS = 3;

    private JobOwners() {}

    /** The application's name, or else that of its {@code @SpringBootApplication} class. */
    static String application(ConfigurableApplicationContext context) {
        String name = context.getEnvironment().getProperty("spring.application.name");
        if (StringUtils.hasText(name)) {
            return hash(name);
        }
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        return hash(Stream.of(beans.getBeanDefinitionNames())
                .flatMap(bean -> Stream.ofNullable(beans.getType(bean, false)))
                .map(ClassUtils::getUserClass)
                .filter(type -> MergedAnnotations.from(type)
                        .isPresent("org.springframework.boot.autoconfigure.EnableAutoConfiguration"))
                .map(Class::getName)
                .sorted()
                .collect(Collectors.joining(" ")));
    }

    static Owner of(String application, String beanName, Method method) {
        // The schedule is taken as it is written, so that a property can change it.
        String schedule = timers(method)
                .filter(timer -> !timer.cron().equals(Scheduled.CRON_DISABLED))
                .limit(MAX_TIMERS)
                .map(timer -> String.join(
                        "|",
                        timer.cron(),
                        timer.zone(),
                        timer.fixedRate() + timer.fixedRateString(),
                        timer.fixedDelay() + timer.fixedDelayString()))
                .map(timer -> "0".repeat(Owner.TIMER_LENGTH) + hash(timer))
                .map(digits -> digits.substring(digits.length() - Owner.TIMER_LENGTH))
                .collect(Collectors.joining());
        return new Owner(
                application, HexFormat.of().toHexDigits((beanName + "." + method.getName()).hashCode()), schedule);
    }

    static Stream<Scheduled> timers(Method method) {
        return AnnotatedElementUtils.findMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class).stream();
    }

    private static String hash(String text) {
        CRC32 checksum = new CRC32();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        return Long.toString(checksum.getValue(), 36);
    }
}
