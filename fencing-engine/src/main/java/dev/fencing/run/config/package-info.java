/** The options of a run, and what it needs to know about its front end. */
@NullMarked
package dev.fencing.run.config;

import org.jspecify.annotations.NullMarked;
