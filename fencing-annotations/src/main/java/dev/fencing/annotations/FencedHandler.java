package dev.fencing.annotations;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a job handler. If the rule {@code UnmediatedEffect} is enabled, it reports external side effects in the handler
 * (a message, an email, an HTTP request) that have no idempotency key or precondition.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface FencedHandler {}
