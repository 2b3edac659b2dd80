/** What all checks of one file share: its evaluated members, and the findings and writes so far. */
@NullMarked
package dev.fencing.code.checks.file;

import org.jspecify.annotations.NullMarked;
