/** Decides whether a string is SQL or English. */
@NullMarked
package dev.fencing.rule.classify;

import org.jspecify.annotations.NullMarked;
