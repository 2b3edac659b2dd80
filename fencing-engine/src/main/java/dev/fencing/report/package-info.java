/** Formats the results of a check for the console, SARIF, HTML and JUnit XML. */
@NullMarked
package dev.fencing.report;

import org.jspecify.annotations.NullMarked;
