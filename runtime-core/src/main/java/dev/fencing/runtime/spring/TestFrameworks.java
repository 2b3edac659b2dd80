package dev.fencing.runtime.spring;

import dev.fencing.runtime.internal.fence.ThreadScope;
import java.lang.reflect.Method;
import java.util.Optional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Detects test transactions and mocks by name and reflection, without a dependency on them. */
final class TestFrameworks {

    private TestFrameworks() {}

    /** Whether the thread is in the transaction of a {@code @Transactional} test. */
    static boolean isInTestTransaction() {
        return TransactionSynchronizationManager.isActualTransactionActive()
                && !ThreadScope.isInJob()
                && method("org.springframework.test.context.transaction.TestTransaction", "isActive")
                        .map(isActive -> Boolean.TRUE.equals(ReflectionUtils.invokeMethod(isActive, null)))
                        .orElse(false);
    }

    /** Whether the object is a Mockito mock that, unlike a spy, runs none of its class's code. */
    static boolean isMock(Object bean) {
        return method("org.mockito.Mockito", "mockingDetails", Object.class)
                .map(details -> ReflectionUtils.invokeMethod(details, null, bean))
                .filter(details -> isTrue(details, "isMock") && !isTrue(details, "isSpy"))
                .isPresent();
    }

    private static boolean isTrue(Object details, String property) {
        return method("org.mockito.MockingDetails", property)
                .map(getter -> Boolean.TRUE.equals(ReflectionUtils.invokeMethod(getter, details)))
                .orElse(false);
    }

    private static Optional<Method> method(String type, String name, Class<?>... parameters) {
        ClassLoader loader = ClassUtils.getDefaultClassLoader();
        return ClassUtils.isPresent(type, loader)
                ? Optional.ofNullable(
                        ReflectionUtils.findMethod(ClassUtils.resolveClassName(type, loader), name, parameters))
                : Optional.empty();
    }
}
