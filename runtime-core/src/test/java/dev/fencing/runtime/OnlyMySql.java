package dev.fencing.runtime;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * In the profile {@code servers}, skips a parameterized test on the databases on which it runs without that profile.
 * Only {@link TestDatabase#MYSQL_DRIVER} leads to another server in that profile.
 */
public final class OnlyMySql implements InvocationInterceptor {

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        List<Object> arguments = call.getArguments();
        boolean onAnotherDatabase = arguments.stream().anyMatch(TestDatabase.class::isInstance)
                && !arguments.contains(TestDatabase.MYSQL_DRIVER);
        assumeFalse(onAnotherDatabase, "This test runs without the profile servers.");
        invocation.proceed();
    }
}
