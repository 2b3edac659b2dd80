package dev.fencing.annotations;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares which table a class or method writes when it takes the table's name from configuration. Its statements are
 * then checked as writes to that table instead of being reported as {@code UnverifiableWrite}.
 *
 * <p>For example, {@code @ConfiguredTable("locks")} makes {@code "UPDATE " + table + " SET …"} a write to the declared
 * table {@code locks}. You can list several tables, if a constant part of each name shows which is meant, as in
 * {@code prefix + "locks"}. The innermost annotation applies.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface ConfiguredTable {

    /**
     * The table, as a {@link ClaimTable} or {@link FencedTable} declares it. Several may be listed if the constant part
     * of each name tells them apart, as in {@code prefix + "locks"}.
     */
    String[] value();
}
