/** Decides which findings the selected modules report, and which baseline entries a run has checked. */
@NullMarked
package dev.fencing.run.check.verdict;

import org.jspecify.annotations.NullMarked;
