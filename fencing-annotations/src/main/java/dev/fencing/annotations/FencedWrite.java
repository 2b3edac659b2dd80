package dev.fencing.annotations;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that may write fenced tables. Each write must compare and store the claim's epoch, passed as a
 * {@link FencingEpoch} or {@code FencingToken} parameter. Writes to a {@link Fence#TRANSACTION} table must instead run
 * in a fenced transaction or check the claim.
 *
 * <p>A method that writes through JPA or an injected {@code JdbcTemplate} in a fenced Spring transaction needs no
 * token. Its call sites are checked instead.
 *
 * <p>On an interface method, it also applies to the implementations. If the return value shows whether the write was
 * fenced out, callers must check it.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface FencedWrite {

    /** The tables that the method may write, named as in {@link FencedTable#value()}. Empty means all. */
    String[] value() default {};
}
