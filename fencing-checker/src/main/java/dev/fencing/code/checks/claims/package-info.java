/** Checks an application's own claim methods and claim entities. */
@NullMarked
package dev.fencing.code.checks.claims;

import org.jspecify.annotations.NullMarked;
