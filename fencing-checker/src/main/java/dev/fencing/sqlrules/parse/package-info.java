/** Parses each SQL text once, and answers questions about it. */
@NullMarked
package dev.fencing.sqlrules.parse;

import org.jspecify.annotations.NullMarked;
