package dev.fencing.runtime.spring;

import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.ClassUtils;

/**
 * Lets a fenced job restart a Spring Batch job that an earlier run of the same lease left running, because it was
 * superseded or killed. Other executions are never changed. Boot registers it if Spring Batch is on the class path; in
 * other applications, {@code @Import} this class.
 *
 * <p>A run that has lost its lease cannot update Batch's tables, so its execution stays {@code STARTED}. Fencing
 * therefore records the lease name and the epoch in each execution's context, under {@code fencing.owner}. Before a
 * later run of that name launches the job or looks it up, Fencing marks the abandoned executions and their running
 * steps as {@code FAILED}. It leaves alone an execution that was started under another name or without a lease, and
 * Batch then throws {@code JobExecutionAlreadyRunningException}.
 */
public final class SpringBatchPostProcessor implements BeanPostProcessor, BeanFactoryAware, PriorityOrdered {
    private static final String REPOSITORY = "org.springframework.batch.core.repository.JobRepository";

    /** Only Spring Batch 5 has this type. From version 6, the repository has its methods. */
    private static final String EXPLORER = "org.springframework.batch.core.explore.JobExplorer";

    private @Nullable BeanFactory beans;

    /** Creates the post-processor. */
    public SpringBatchPostProcessor() {}

    @Override
    public void setBeanFactory(BeanFactory beanFactory) {
        beans = beanFactory;
    }

    /** Runs first, so that it gets Batch's own transactional proxy before another post-processor wraps that. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!(bean instanceof Advised proxy) || proxy.isFrozen()) {
            return bean;
        }
        Supplier<Optional<BatchObject>> self = () -> Optional.of(new BatchObject(bean));
        if (implementsInterface(bean, REPOSITORY)) {
            boolean isExplorer = ClassUtils.hasMethod(bean.getClass(), "findRunningJobExecutions", String.class);
            // Recovery runs before the repository's transaction begins, and ownership inside it.
            proxy.addAdvice(0, new BatchRecovery(self, isExplorer ? self : () -> uniqueBean(EXPLORER, bean)));
            proxy.addAdvice(new BatchOwnership());
        } else if (implementsInterface(bean, EXPLORER)) {
            proxy.addAdvice(0, new BatchRecovery(() -> uniqueBean(REPOSITORY, bean), self));
        }
        return bean;
    }

    private Optional<BatchObject> uniqueBean(String typeName, Object batchBean) {
        Class<?> type =
                ClassUtils.resolveClassName(typeName, batchBean.getClass().getClassLoader());
        return Optional.ofNullable(beans)
                .map(factory -> factory.getBeanProvider(type).getIfUnique())
                .map(BatchObject::new);
    }

    private static boolean implementsInterface(Object bean, String name) {
        return ClassUtils.getAllInterfacesAsSet(bean).stream()
                .anyMatch(type -> type.getName().equals(name));
    }
}
