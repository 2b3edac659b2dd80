/** Runs a check from its configuration to its report, independently of any build tool. Internal API. */
@NullMarked
package dev.fencing.driver;

import org.jspecify.annotations.NullMarked;
