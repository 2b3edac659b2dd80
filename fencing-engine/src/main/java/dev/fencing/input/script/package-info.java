/** Finds SQL in scripts, deployment files and files of named queries. */
@NullMarked
package dev.fencing.input.script;

import org.jspecify.annotations.NullMarked;
