/**
 * Parses brackets, queries, FROM clauses, conditions and CASE expressions for all checks.
 *
 * <p>The grammar is partial and tolerant: parsing never fails, and unknown syntax becomes an <em>opaque</em> node, from
 * which the checks conclude nothing. Each parse covers one nesting level and takes linear time. A subquery stays a
 * slice of tokens until a caller parses it, so deep nesting cannot overflow the stack. All slices of a statement share
 * its matched brackets and its parsed queries and conditions.
 */
@NullMarked
package dev.fencing.sql.syntax.clauses;

import org.jspecify.annotations.NullMarked;
