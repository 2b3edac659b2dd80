/**
 * The rules for SQL, and the checkers that run them. Related rules, such as those for claim tables, share one class.
 */
@NullMarked
package dev.fencing.sqlrules.check;

import org.jspecify.annotations.NullMarked;
