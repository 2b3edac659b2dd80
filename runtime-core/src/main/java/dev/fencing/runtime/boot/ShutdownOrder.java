package dev.fencing.runtime.boot;

import dev.fencing.runtime.JobAccess;
import dev.fencing.runtime.LeaseKeeper;
import dev.fencing.runtime.spring.FencedJobPostProcessor;
import dev.fencing.runtime.spring.FencedJobs;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.scheduling.TaskScheduler;

/**
 * Keeps the runtime open while a closing application waits for its jobs.
 *
 * <p>A scheduler may wait for running jobs when it is destroyed. Spring destroys beans in the reverse order of their
 * creation, so it would first close the lease keeper, which is created late, and that stops the renewals. This listener
 * declares that schedulers and jobs depend on the runtime, so that Spring destroys them first, together with the beans
 * that inject them. It also ends the calls that wait or stand by for a name. It waits for nothing itself: the
 * scheduler's own timeout bounds the shutdown.
 */
final class ShutdownOrder implements ApplicationListener<ContextClosedEvent> {

    /** The schedulers of optional libraries. Like executors, they can call a job without having injected it. */
    private static final Set<String> SCHEDULER_CLASSES = Set.of(
            "org.springframework.scheduling.quartz.SchedulerFactoryBean",
            "com.github.kagkarlsson.scheduler.Scheduler",
            "org.jobrunr.server.BackgroundJobServer");

    private final ConfigurableApplicationContext context;
    private final ConfigurableListableBeanFactory beans;

    ShutdownOrder(ConfigurableApplicationContext context) {
        this.context = context;
        this.beans = context.getBeanFactory();
    }

    /** Declares the order only now, so that it covers lazy beans and has no effect on how beans are created. */
    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        if (!event.getApplicationContext().equals(context)) {
            return;
        }
        for (String keeper : singletons(LeaseKeeper.class::isInstance)) {
            // A test's mock has no runner.
            Optional.ofNullable(JobAccess.runner(beans.getBean(keeper, LeaseKeeper.class)))
                    .ifPresent(runner -> ListenerShutdown.whenStopped(context, runner::stop));
        }
        // Schedulers come first, so that a job's bean is not destroyed while a scheduler is still waiting for it.
        List<String> users = new ArrayList<>(singletons(ShutdownOrder::isScheduler));
        users.addAll(singletons(ShutdownOrder::isJob));
        for (String runtime : singletons(bean -> bean instanceof LeaseKeeper || bean instanceof FencedJobs)) {
            destroyBefore(runtime, users);
        }
        // Spring does not record optional dependencies, such as that of the keeper on the pool for renewals.
        for (String pool : singletons(DataSource.class::isInstance)) {
            destroyBefore(pool, singletons(LeaseKeeper.class::isInstance));
        }
    }

    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    /** Leaves out the users that the bean itself needs, such as the executor of a connection pool. */
    private void destroyBefore(String bean, List<String> users) {
        Set<String> needed = dependencies(bean);
        users.stream().filter(user -> !needed.contains(user)).forEach(user -> beans.registerDependentBean(bean, user));
    }

    private Set<String> dependencies(String bean) {
        Set<String> found = new HashSet<>();
        Deque<String> pending = new ArrayDeque<>(List.of(bean));
        while (!pending.isEmpty()) {
            String next = pending.remove();
            if (found.add(next)) {
                Collections.addAll(pending, beans.getDependenciesForBean(next));
            }
        }
        return found;
    }

    /** Returns the names of the matching beans that exist, in the order in which Spring would destroy them. */
    private List<String> singletons(Predicate<Object> matches) {
        List<String> names = new ArrayList<>();
        for (String name : beans.getSingletonNames()) {
            Object bean = beans.getSingleton(name);
            if (bean != null && matches.test(bean)) {
                names.add(name);
            }
        }
        Collections.reverse(names);
        return names;
    }

    private static boolean isScheduler(Object bean) {
        for (Class<?> type = bean.getClass(); type != null; type = type.getSuperclass()) {
            if (SCHEDULER_CLASSES.contains(type.getName())) {
                return true;
            }
        }
        return bean instanceof Executor || bean instanceof TaskScheduler;
    }

    private static boolean isJob(Object bean) {
        return FencedJobPostProcessor.appliesTo(AopProxyUtils.ultimateTargetClass(bean));
    }
}
