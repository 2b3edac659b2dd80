/** The wording of findings. */
@NullMarked
package dev.fencing.sqlrules.message;

import org.jspecify.annotations.NullMarked;
