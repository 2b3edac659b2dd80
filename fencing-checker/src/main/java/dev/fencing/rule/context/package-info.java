/** What a check knows about a statement: the declared tables, its script and its origin. */
@NullMarked
package dev.fencing.rule.context;

import org.jspecify.annotations.NullMarked;
