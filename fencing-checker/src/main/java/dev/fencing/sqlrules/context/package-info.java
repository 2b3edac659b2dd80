/**
 * The facts that rules need besides the statement: the declared tables, when they are protected, and where the SQL
 * comes from.
 */
@NullMarked
package dev.fencing.sqlrules.context;

import org.jspecify.annotations.NullMarked;
