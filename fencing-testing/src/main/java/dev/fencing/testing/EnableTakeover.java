package dev.fencing.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.Import;

/**
 * Provides a {@link Takeover} bean in a Spring test. It watches each {@code DataSource} bean, follows a worker's tasks
 * into the executors that are beans or in their fields, and stops all {@code @Scheduled} methods. During a takeover
 * test, it also pauses the schedulers of other cached contexts with the same database URL.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Import(TakeoverBeans.class)
public @interface EnableTakeover {}
