package dev.fencing.annotations;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a parameter that holds the epoch returned by the claim, unchanged: a {@code long} or {@code int}, boxed or not.
 * It also marks the claim's {@linkplain ClaimTable#ticketColumn() ticket}.
 *
 * <p>An epoch that is computed, taken from a clock or read again at write time lets a stale worker pass the fence. A
 * {@code FencingToken} parameter needs no annotation.
 *
 * <p>On a record component, or a constructor parameter that is stored in a field, it lets the object hold the epoch and
 * bind it later.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.PARAMETER)
public @interface FencingEpoch {}
