/** Parses each SQL text once, and answers questions about it. */
@NullMarked
package dev.fencing.rule.parse;

import org.jspecify.annotations.NullMarked;
