package dev.fencing.annotations;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that claims work from a {@link ClaimTable}. Once a module has such a method, claims in methods without
 * this annotation are reported, even if their SQL is correct. This keeps all claims easy to review.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface ClaimStatement {

    /**
     * Names the source of the epoch if it is not a claim table, for example {@code "the sequence fence"}. The result,
     * or the token in the lock handle that the method returns, is then trusted as an epoch, and the method is listed in
     * the report.
     *
     * <p>Each call must return a greater number than all earlier ones. Take your lock first, then call this method
     * once, and only then read what you will write. All writers of a table must use the same source.
     */
    String externalArbiter() default "";
}
