package dev.fencing.runtime.spring;

import dev.fencing.runtime.internal.fence.ThreadScope;
import jakarta.persistence.CacheRetrieveMode;
import jakarta.persistence.CacheStoreMode;
import jakarta.persistence.EntityManager;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.hibernate.Session;
import org.hibernate.SessionEventListener;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * The entity managers that are bound to this thread. JPA and Hibernate are optional, so only the nested classes use
 * them, and each is loaded only if its library is present.
 */
final class PersistenceContexts {

    private static final boolean HAS_JPA = isPresent("jakarta.persistence.EntityManager")
            && isPresent("org.springframework.orm.jpa.EntityManagerHolder");
    private static final boolean HAS_HIBERNATE = isPresent("org.hibernate.Session");

    private PersistenceContexts() {}

    /** Returns a copy of the transaction resources that hold an entity manager. */
    static Map<Object, Object> bound() {
        Map<Object, Object> resources = new HashMap<>(TransactionSynchronizationManager.getResourceMap());
        resources.values().removeIf(resource -> !HAS_JPA || !Jpa.isHolder(resource));
        return resources;
    }

    /**
     * Makes the thread's entity managers bypass the second-level cache, which may lack what the job's last run wrote on
     * another instance of the application.
     */
    static void bypassCaches() {
        bound().values().forEach(holder -> Jpa.bypassCachesOf(holder));
    }

    /** If the bean is an entity manager factory, makes those that job code creates bypass the second-level cache. */
    static void bypassCachesInJobs(Object bean) {
        if (HAS_JPA) {
            Jpa.bypassCachesInJobs(bean);
        }
    }

    /**
     * Runs an action before the entity manager that holds the transaction's connection returns it to the pool, which
     * may be part of the commit.
     *
     * @param factory the transaction manager's resource factory
     * @return false if the JPA provider has no such callback
     */
    static boolean beforeRelease(Object factory, Runnable action) {
        Object resource = TransactionSynchronizationManager.getResource(factory);
        return resource == null
                || !HAS_JPA
                || !Jpa.isHolder(resource)
                || (HAS_HIBERNATE && Hibernate.beforeRelease(resource, action));
    }

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, PersistenceContexts.class.getClassLoader());
    }

    private static final class Jpa {

        static boolean isHolder(Object resource) {
            return resource instanceof EntityManagerHolder;
        }

        static EntityManager entityManager(Object holder) {
            return ((EntityManagerHolder) holder).getEntityManager();
        }

        static void bypassCachesOf(Object holder) {
            bypassCaches(entityManager(holder));
        }

        static void bypassCachesInJobs(Object bean) {
            if (bean instanceof AbstractEntityManagerFactoryBean factory) {
                // Spring has no getter for the initializer that the application may have set.
                @SuppressWarnings("unchecked")
                Consumer<EntityManager> own = (Consumer<EntityManager>)
                        new DirectFieldAccessor(factory).getPropertyValue("entityManagerInitializer");
                Consumer<EntityManager> bypass = entityManager -> {
                    if (ThreadScope.isInJob()) {
                        bypassCaches(entityManager);
                    }
                };
                factory.setEntityManagerInitializer(own == null ? bypass : own.andThen(bypass));
            }
        }

        private static void bypassCaches(EntityManager entityManager) {
            entityManager.setProperty("jakarta.persistence.cache.retrieveMode", CacheRetrieveMode.BYPASS);
            entityManager.setProperty("jakarta.persistence.cache.storeMode", CacheStoreMode.BYPASS);
        }
    }

    private static final class Hibernate {

        static boolean beforeRelease(Object holder, Runnable action) {
            if (Jpa.entityManager(holder).getDelegate() instanceof Session session) {
                session.addEventListeners(new Release(action));
                return true;
            }
            return false;
        }
    }

    private record Release(Runnable action) implements SessionEventListener {
        @Override
        public void jdbcConnectionReleaseStart() {
            action.run();
        }
    }
}
