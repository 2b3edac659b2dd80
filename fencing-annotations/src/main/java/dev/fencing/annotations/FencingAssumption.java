package dev.fencing.annotations;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * States a fact about the worker of a {@link ClaimTable} that the check cannot see. Everything else is still checked.
 *
 * <pre>{@code
 * @FencingAssumption(premises = Premise.SAME_JOB, reason = "Only the poller fills the queue, with the jobs that it has claimed")
 * }</pre>
 *
 * <p>It applies to the code of its own method or class, and not to the methods that this code calls. The reports count
 * the writes that depend on it as assumed. One that has no reason or has expired is an error
 * ({@code InvalidAllowance}), and an unused premise is a warning ({@code UnusedAllowance}).
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.METHOD, ElementType.CONSTRUCTOR, ElementType.TYPE})
public @interface FencingAssumption {

    /** What is assumed. Must not be empty. */
    Premise[] premises();

    /** Why it is true. Must not be blank. */
    String reason();

    /** The last day on which the assumption applies, such as {@code 2027-03-31}. Empty means no expiry. */
    String until() default "";
}
