/**
 * Runs a check from its configuration to its report, independently of any build tool. This package has the options and
 * the entry points, and each sub-package is a stage of a run. Internal API.
 */
@NullMarked
package dev.fencing.run.check;

import org.jspecify.annotations.NullMarked;
