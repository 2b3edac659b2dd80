/** Suggested fixes. A corrected statement is checked again before it is shown. */
@NullMarked
package dev.fencing.sqlrules.fix;

import org.jspecify.annotations.NullMarked;
