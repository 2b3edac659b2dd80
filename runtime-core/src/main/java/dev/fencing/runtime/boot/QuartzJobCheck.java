package dev.fencing.runtime.boot;

import dev.fencing.runtime.spring.FencedJobPostProcessor;
import dev.fencing.runtime.spring.FencedJobs;
import dev.fencing.runtime.spring.InternalAccess;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quartz.Job;
import org.quartz.JobDetail;
import org.quartz.JobKey;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.impl.matchers.GroupMatcher;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanInitializationException;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Checks the Quartz jobs that have a {@code @FencedJob} as beans are checked, before their scheduler starts. Quartz
 * creates a job only when it fires. If that fails, it stores the trigger's state as ERROR, and never fires it again.
 *
 * <p>A job stops the startup only if it is scheduled, because any other may belong to another profile.
 */
final class QuartzJobCheck implements SmartInitializingSingleton {

    private static final Logger LOGGER = System.getLogger(FencedJobs.class.getName());

    private final ConfigurableApplicationContext context;
    private final ConfigurableListableBeanFactory beans;

    QuartzJobCheck(ConfigurableApplicationContext context) {
        this.context = context;
        this.beans = context.getBeanFactory();
    }

    @Override
    public void afterSingletonsInstantiated() {
        for (Class<?> job : jobs()) {
            Optional<Exception> ownProblem = problemOf(job);
            Optional<Exception> problem = ownProblem.or(this::runtimeProblem);
            if (problem.isPresent() && isScheduled(job)) {
                throw new BeanInitializationException(
                        "The Quartz job " + job.getName() + " cannot run.", problem.get());
            }
            if (ownProblem.isPresent()) {
                LOGGER.log(
                        Level.WARNING,
                        "The Quartz job " + job.getName() + " will throw if it is scheduled. "
                                + ownProblem.get().getMessage());
                beans.addBeanPostProcessor(new FailureAtFiring(job));
            }
        }
    }

    private Set<Class<?>> jobs() {
        Set<Class<?>> jobs = new LinkedHashSet<>();
        beans.getBeansOfType(JobDetail.class, false, true).values().stream()
                .map(JobDetail::getJobClass)
                .filter(type -> type != null && FencedJobPostProcessor.appliesTo(type))
                .forEach(jobs::add);
        try {
            QuartzJobScan.jobs((BeanDefinitionRegistry) beans, context.getEnvironment(), context)
                    .forEach(jobs::add);
        } catch (RuntimeException | LinkageError e) {
            LOGGER.log(Level.WARNING, "Some Quartz jobs have not been checked, because a class cannot be read.", e);
        }
        return jobs;
    }

    private Optional<Exception> runtimeProblem() {
        if (beans.getBeanProvider(FencedJobs.class).stream().findAny().isEmpty()) {
            // A test slice may lack the runtime, as with a bean's job.
            return TestSettings.allowFixtures(context.getEnvironment()) || InternalAccess.isTestWithoutDataSource(beans)
                    ? Optional.empty()
                    : Optional.of(new MissingRuntimeException(FencedJobs.class, beans, context.getEnvironment()));
        }
        return beans.getBeanProvider(RuntimeStart.class).stream().findAny().flatMap(RuntimeStart::unexpectedFailure);
    }

    private Optional<Exception> problemOf(Class<?> type) {
        try {
            InternalAccess.check(
                    beans.getBean(FencedJobPostProcessor.class.getName(), FencedJobPostProcessor.class), type);
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(e);
        } catch (LinkageError e) {
            return Optional.of(new IllegalStateException("A class that it needs cannot be loaded: " + e, e));
        }
    }

    /** A store may have very many jobs, so it is read only for a class that has a problem. */
    private boolean isScheduled(Class<?> job) {
        for (Map.Entry<String, Scheduler> bean :
                beans.getBeansOfType(Scheduler.class).entrySet()) {
            try {
                if (startsByItself(bean.getKey()) && has(bean.getValue(), job)) {
                    return true;
                }
            } catch (SchedulerException e) {
                LOGGER.log(Level.WARNING, "The jobs of the scheduler " + bean.getKey() + " cannot be read.", e);
            }
        }
        return false;
    }

    /**
     * An instance with {@code spring.quartz.auto-startup=false} may only share the store of those that run the jobs.
     */
    private boolean startsByItself(String scheduler) {
        return !(beans.isFactoryBean(scheduler)
                && beans.getBean(BeanFactory.FACTORY_BEAN_PREFIX + scheduler) instanceof SmartLifecycle factory
                && !factory.isAutoStartup());
    }

    private static boolean has(Scheduler scheduler, Class<?> job) throws SchedulerException {
        for (JobKey key : scheduler.getJobKeys(GroupMatcher.anyJobGroup())) {
            if (isOfClass(scheduler, key, job) && mayHaveTrigger(scheduler, key)) {
                return true;
            }
        }
        return false;
    }

    /** A store keeps a job whose class has been deleted. Quartz cannot read that one, and so never runs it. */
    private static boolean isOfClass(Scheduler scheduler, JobKey key, Class<?> job) {
        try {
            JobDetail detail = scheduler.getJobDetail(key);
            return detail != null && job.equals(detail.getJobClass());
        } catch (SchedulerException | RuntimeException | LinkageError e) {
            LOGGER.log(Level.WARNING, "The stored Quartz job " + key + " cannot be read: " + e);
            return false;
        }
    }

    private static boolean mayHaveTrigger(Scheduler scheduler, JobKey key) {
        try {
            return !scheduler.getTriggersOfJob(key).isEmpty();
        } catch (SchedulerException unreadable) {
            // One trigger whose data has a deleted class hides the others.
            return true;
        }
    }

    /** Lets a job that is scheduled after the check fail when it runs, which its trigger survives. */
    private final class FailureAtFiring implements InstantiationAwareBeanPostProcessor {
        private final Class<?> job;

        FailureAtFiring(Class<?> job) {
            this.job = job;
        }

        @Override
        public @Nullable Job postProcessBeforeInstantiation(Class<?> type, String name) {
            // Spring's job factory names the object after its class.
            if (!name.equals(job.getName())) {
                return null;
            }
            // A missing property may have been added since the start.
            return problemOf(job)
                    .<Job>map(problem -> run -> {
                        // Quartz logs a JobExecutionException only as information.
                        throw new IllegalStateException("The Quartz job " + job.getName() + " cannot run.", problem);
                    })
                    .orElse(null);
        }
    }
}
