/** The rules, findings and fixes, as values. */
@NullMarked
package dev.fencing.finding;

import org.jspecify.annotations.NullMarked;
