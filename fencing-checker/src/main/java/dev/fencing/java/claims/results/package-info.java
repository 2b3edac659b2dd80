/**
 * Decides which results of a worker need a test. {@code checks.results} has the general rule,
 * {@code FencedResultIgnored}.
 *
 * <ul>
 *   <li>{@link LastAcknowledgements}: no test is needed, because nothing depends on the statement.
 *   <li>{@link KnownWork}: the user may assume that.
 *   <li>{@link DroppedAnswers}: work follows the untested result of a lock or a reaper.
 * </ul>
 */
@NullMarked
package dev.fencing.java.claims.results;

import org.jspecify.annotations.NullMarked;
