/** Results before allowances apply, and their combination into findings. */
@NullMarked
package dev.fencing.sqlrules.result;

import org.jspecify.annotations.NullMarked;
