/** What Java code tells the guards about its database sessions. */
@NullMarked
package dev.fencing.java.checks.guards;

import org.jspecify.annotations.NullMarked;
