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
 * <p>For a table that is declared with {@link Fence#TRANSACTION}, put it on the entry point, such as a controller, or
 * on any method between that and the write. It covers whatever the method calls on its own thread, and on a class also
 * the inherited methods. A {@link FencedJob} may call it on the job's thread, where its writes are fenced. For a table
 * with an epoch column, put it on the class that writes; no job may call it.
 *
 * <p>It does not cover job code: {@link FencedJob}, {@link FencedWrite} and {@link FencedHandler} methods, and methods
 * that take a claim or its epoch. Scheduled methods, message listeners, batch steps and background loops are job code
 * too, unless their own method has this annotation. Job code that reaches a non-job writer without a fence is reported.
 *
 * <p>In a table with an epoch column, the checks report a statement that assigns the epoch or sequence column, or
 * inserts a value other than 0. They also report writes that might do so: {@code REPLACE}, bulk loads, unknown columns,
 * and entities whose mapping could write back an old epoch. {@code TRUNCATE} is always reported.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface NonJobWriter {

    /** The fenced tables that may be written, named as in {@link FencedTable#value()}. */
    String[] tables();

    /** Who writes here, for the report. Must not be blank. */
    String reason();

    /**
     * Whether these writes are meant to run on background threads without a lease, because a stale one does no harm.
     * Otherwise, the Spring integration reports a write on a thread that is neither in a job nor serving a request.
     */
    boolean background() default false;
}
