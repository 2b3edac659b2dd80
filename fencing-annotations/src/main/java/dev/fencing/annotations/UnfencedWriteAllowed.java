package dev.fencing.annotations;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Allows deliberate unfenced writes in a method, constructor or class, or with the SQL in a field.
 *
 * <p>The report lists every allowance with its reason. One that has no reason, has expired or names an undeclared table
 * is an error ({@code InvalidAllowance}). One that suppresses nothing is a warning ({@code UnusedAllowance}).
 *
 * <pre>{@code
 * @UnfencedWriteAllowed(
 *     tables = "inventory",
 *     reason = "corrections by the support desk, made while no job runs",
 *     until = "2027-03-31")
 * }</pre>
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.METHOD, ElementType.CONSTRUCTOR, ElementType.TYPE, ElementType.FIELD})
public @interface UnfencedWriteAllowed {

    /** The fenced tables that may be written, named as in {@link FencedTable#value()}. */
    String[] tables();

    /** Why the write is safe. Must not be blank. */
    String reason();

    /** The last day on which the allowance applies, such as {@code 2027-03-31}. Empty means no expiry. */
    String until() default "";
}
