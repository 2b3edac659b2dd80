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
     * Names the arbiter if it is not a claim table, for example {@code "etcd lease revision"}. The result is then
     * trusted as an epoch without a claiming statement, and the method is listed in the report. The arbiter must issue
     * each epoch together with the lease, in increasing order.
     */
    String externalArbiter() default "";
}
