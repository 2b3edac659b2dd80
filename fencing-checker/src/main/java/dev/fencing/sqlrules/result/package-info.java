/** Results before allowances apply, and their combination into findings. */
@NullMarked
package dev.fencing.rule.result;

import org.jspecify.annotations.NullMarked;
