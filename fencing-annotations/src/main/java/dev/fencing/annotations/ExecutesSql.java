package dev.fencing.annotations;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a parameter that the method executes as SQL, directly or indirectly.
 *
 * <p>The SQL is then checked at each call site, and the method itself is not reported as {@code UnverifiableSql}.
 *
 * <pre>{@code
 * int update(@ExecutesSql String sql, Object... arguments) {
 *     return jdbc.update(sql, arguments);
 * }
 * }</pre>
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.PARAMETER)
public @interface ExecutesSql {}
