package dev.fencing.runtime.spring;

import java.lang.reflect.InvocationTargetException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.springframework.util.MethodInvoker;
import org.springframework.util.ReflectionUtils;

/**
 * Calls an object of Spring Batch by reflection. Versions 5 and 6 have the same methods, but their classes are in
 * different packages, so no compiled call would link with both.
 */
record BatchObject(Object target) {

    /** Calls a public method, and returns its result unless that is null. Unchecked exceptions are passed on. */
    Optional<BatchObject> find(String method, Object... arguments) {
        MethodInvoker invoker = new MethodInvoker();
        invoker.setTargetObject(target);
        invoker.setTargetMethod(method);
        invoker.setArguments(arguments);
        try {
            invoker.prepare();
            return Optional.ofNullable(invoker.invoke()).map(BatchObject::new);
        } catch (InvocationTargetException e) {
            ReflectionUtils.rethrowRuntimeException(e.getTargetException());
            throw new AssertionError(e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "Fencing cannot call " + method + " in this version of Spring Batch. It supports 5.2 and 6.", e);
        }
    }

    void call(String method, Object... arguments) {
        Optional<BatchObject> unused = find(method, arguments);
    }

    BatchObject get(String method, Object... arguments) {
        return find(method, arguments)
                .orElseThrow(() -> new IllegalStateException("Spring Batch returned null from " + method + "."));
    }

    List<BatchObject> list(String method, Object... arguments) {
        return ((Collection<?>) get(method, arguments).target())
                .stream().map(BatchObject::new).toList();
    }

    boolean is(String method) {
        return (Boolean) get(method).target();
    }
}
