/** Decides which findings the selected modules report, and which baseline entries a run has checked. */
@NullMarked
package dev.fencing.driver.verdict;

import org.jspecify.annotations.NullMarked;
