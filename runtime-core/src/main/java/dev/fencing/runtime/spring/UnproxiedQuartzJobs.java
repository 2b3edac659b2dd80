package dev.fencing.runtime.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.quartz.JobExecutionContext;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.impl.SchedulerRepository;
import org.quartz.listeners.JobListenerSupport;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/** Logs an error, once for each class, when Quartz runs a {@code @FencedJob} on an object without its proxy. */
final class UnproxiedQuartzJobs {

    private static final Logger LOGGER = System.getLogger(FencedJobs.class.getName());

    private final ListableBeanFactory beans;
    private final Set<Class<?>> examined = ConcurrentHashMap.newKeySet();

    UnproxiedQuartzJobs(ListableBeanFactory beans) {
        this.beans = beans;
    }

    /** Listens to the schedulers that exist now, and to those that Boot's runners go on to make. */
    void start(ConfigurableApplicationContext context) {
        watchAll();
        context.addApplicationListener(event -> {
            if (event.getClass().getName().equals("org.springframework.boot.context.event.ApplicationReadyEvent")) {
                watchAll();
            }
        });
    }

    /** Quartz's repository has the schedulers that Spring has not made. */
    private void watchAll() {
        beans.getBeansOfType(Scheduler.class, false, false).values().forEach(this::watch);
        List.copyOf(SchedulerRepository.getInstance().lookupAll()).forEach(this::watch);
    }

    /** Listens to a bean if it is a scheduler, which keeps only one listener of each name. */
    void watch(Object bean) {
        if (bean instanceof Scheduler scheduler && !TestFrameworks.isMock(bean)) {
            try {
                scheduler.getListenerManager().addJobListener(new Listener());
            } catch (SchedulerException | RuntimeException remote) {
                LOGGER.log(Level.DEBUG, "A Quartz scheduler takes no listener.", remote);
            }
        }
    }

    private void examine(Object job) {
        try {
            Class<?> type = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(job));
            if (!(job instanceof ScopedObject)
                    && !JobMethods.of(type).isEmpty()
                    && !JobProxy.hasJobAdvice(job)
                    && examined.add(type)
                    && needsProxy(type)) {
                LOGGER.log(
                        Level.ERROR,
                        "The @FencedJob of " + type.getName()
                                + " runs unfenced, because Quartz's job factory has made it"
                                + " without Spring's proxy. Use Boot's job factory, or move @FencedJob to a bean that the job calls.");
            }
        } catch (RuntimeException | LinkageError e) {
            // Quartz skips the job if a listener throws.
            if (examined.add(job.getClass())) {
                LOGGER.log(
                        Level.ERROR,
                        "Fencing cannot tell whether " + job.getClass().getName() + " runs unfenced.",
                        e);
            }
        }
    }

    private boolean needsProxy(Class<?> type) {
        for (Method method : JobMethods.of(type)) {
            if (List.of(method.getParameterTypes()).contains(JobExecutionContext.class)) {
                return true;
            }
        }
        // Quartz calls another method, which may call the job on a bean of the same class.
        return beans.getBeanNamesForType(type, true, false).length == 0;
    }

    /** A class of its own, because Spring loads the outer one even without Quartz. */
    private final class Listener extends JobListenerSupport {
        @Override
        public String getName() {
            return UnproxiedQuartzJobs.class.getName();
        }

        @Override
        public void jobToBeExecuted(JobExecutionContext run) {
            examine(run.getJobInstance());
        }
    }
}
