package dev.fencing.runtime.spring;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.stream.BaseStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/** Detects a {@code @FencedJob} method that would run, wholly or in part, without its proxy. */
final class JobSignature {

    private static final List<Class<?>> DEFERRED_RESULTS = List.of(
            Future.class,
            CompletionStage.class,
            Flow.Publisher.class,
            BaseStream.class,
            Callable.class,
            Runnable.class);

    /** Spring calls methods with these annotations directly on the bean, bypassing its proxy. */
    private static final List<String> CONTAINER_CALLBACKS = List.of(
            "jakarta.annotation.PostConstruct",
            "jakarta.annotation.PreDestroy",
            "javax.annotation.PostConstruct",
            "javax.annotation.PreDestroy",
            "jakarta.annotation.Resource",
            "jakarta.inject.Inject",
            "org.springframework.beans.factory.annotation.Autowired",
            "org.springframework.context.annotation.Bean");

    private JobSignature() {}

    /**
     * Returns why the method cannot be a job, with the remedy.
     *
     * @param lifecycleMethods the names of the bean's init and destroy methods
     */
    static Optional<String> problem(Method method, @Nullable Object bean, Class<?> type, Set<String> lifecycleMethods) {
        int modifiers = method.getModifiers();
        int forbidden = modifiers & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL);
        if (forbidden != 0 && !Proxy.isProxyClass(type)) {
            return Optional.of("A proxy cannot intercept a " + Modifier.toString(forbidden)
                    + " method. Remove that modifier, and call the method from another bean.");
        }
        if (!Modifier.isPublic(modifiers)
                && !Modifier.isProtected(modifiers)
                && !method.getDeclaringClass().getPackageName().equals(type.getPackageName())) {
            return Optional.of(
                    "A proxy cannot intercept a package-private method from another package. Make it public.");
        }
        if (AopUtils.isJdkDynamicProxy(bean)
                && Stream.of(bean.getClass().getMethods())
                        .noneMatch(exposed ->
                                AopUtils.getMostSpecificMethod(exposed, type).equals(method))) {
            return Optional.of("The bean's proxy has only the methods of its interfaces."
                    + " Declare the method in one, or set spring.aop.proxy-target-class=true.");
        }
        MergedAnnotations annotations = MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
        if (CONTAINER_CALLBACKS.stream().anyMatch(annotations::isPresent)
                || (method.getParameterCount() == 0 && lifecycleMethods.contains(method.getName()))) {
            return Optional.of("Spring calls it without the proxy when it creates or destroys the bean."
                    + " To run a job at startup, use @EventListener(ApplicationReadyEvent.class).");
        }
        if (KotlinDetector.isSuspendingFunction(method)) {
            return Optional.of("A suspend function could go on after the job has ended."
                    + " Remove suspend, and call the suspending code in runBlocking { ... }.");
        }
        if (isDeferred(method.getReturnType())) {
            return Optional.of(
                    "Its result could do work after the transaction has ended."
                            + " Finish the work in the method, and return void or a plain value; @Async works on a void method.");
        }
        return Optional.empty();
    }

    private static boolean isDeferred(Class<?> result) {
        return DEFERRED_RESULTS.stream().anyMatch(deferred -> deferred.isAssignableFrom(result))
                || ClassUtils.getAllInterfacesForClassAsSet(result).stream()
                        .anyMatch(each -> each.getName().equals("org.reactivestreams.Publisher"))
                || ReactiveAdapterRegistry.getSharedInstance().getAdapter(result) != null;
    }
}
