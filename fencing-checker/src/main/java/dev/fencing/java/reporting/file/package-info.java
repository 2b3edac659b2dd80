/** What all checks of one file share: its evaluated members, and the findings and writes so far. */
@NullMarked
package dev.fencing.java.reporting.file;

import org.jspecify.annotations.NullMarked;
