/** The wording of findings. */
@NullMarked
package dev.fencing.rule.message;

import org.jspecify.annotations.NullMarked;
