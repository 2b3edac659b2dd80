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
 *
 * <p>If the rows of a bulk write have their own epochs, pass them in arrays, a {@code VALUES} list, a table-valued
 * parameter or a JSON document ({@code jsonb_to_recordset}, {@code JSON_TABLE}, {@code OPENJSON}, {@code json_each}).
 * In Java, put this annotation on the parameter that holds them.
 *
 * <pre>{@code
 * -- PostgreSQL
 * UPDATE inventory i
 *    SET quantity = d.quantity, writer_epoch = d.epoch
 *   FROM unnest(:skus::text[], :quantities::int[], :epochs::bigint[]) AS d (sku, quantity, epoch)
 *  WHERE i.sku = d.sku AND i.writer_epoch < d.epoch;
 * }</pre>
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.PARAMETER)
public @interface FencingEpoch {}
