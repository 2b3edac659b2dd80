package dev.fencing.runtime;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a result that callers must check, because ignoring it could hide a fenced-out write.
 *
 * <p>Error Prone's {@code CheckReturnValue} check recognises this annotation by its simple name, so no dependency is
 * needed.
 */
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.METHOD, ElementType.TYPE})
@interface CheckReturnValue {}
