/**
 * Runs a check from its configuration to its report, independently of any build tool. This package has the entry
 * points, and the sub-packages have the stages of a run.
 */
@NullMarked
package dev.fencing.run.check;

import org.jspecify.annotations.NullMarked;
