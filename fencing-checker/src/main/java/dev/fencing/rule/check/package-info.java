/** The rules for SQL, one class per family. */
@NullMarked
package dev.fencing.rule.check;

import org.jspecify.annotations.NullMarked;
