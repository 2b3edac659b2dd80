/** Suggested fixes. A corrected statement is checked again before it is shown. */
@NullMarked
package dev.fencing.rule.fix;

import org.jspecify.annotations.NullMarked;
