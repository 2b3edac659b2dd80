package dev.fencing.annotations;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares that a method or class writes fenced tables without holding a claim, as a web request or an admin tool does.
 *
 * <p>Its statements must leave the epoch and sequence columns alone, so they neither let a stale worker back in nor
 * lock out a later claim. They are not ordered against jobs: a job may overwrite them. Each is listed in the report
 * with the reason. Where guards are installed, run them through the runtime's {@code NonJobWrite}. The Spring Boot
 * integration does that for the transactions of an annotated bean.
 *
 * <p>Put it on the class that writes, not on its callers. It does not cover job code: {@link FencedJob},
 * {@link FencedWrite} and {@link FencedHandler} methods, and methods that take a claim or its epoch. Scheduled methods,
 * message listeners and background loops are job code too, unless their own method has this annotation. Job code that
 * calls a non-job writer, directly or indirectly, is reported.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface NonJobWriter {

    /** The fenced tables that may be written, named as in {@link FencedTable#value()}. */
    String[] tables();

    /** Who writes here, for the report. Must not be blank. */
    String reason();
}
