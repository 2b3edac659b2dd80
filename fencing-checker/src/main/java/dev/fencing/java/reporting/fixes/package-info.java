/** The messages and fixes for jobs, paths and entities. */
@NullMarked
package dev.fencing.code.checks.advice;

import org.jspecify.annotations.NullMarked;
