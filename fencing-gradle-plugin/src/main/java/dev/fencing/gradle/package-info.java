/** The Gradle plugin. It describes the build to the command line's jar, which does the work in its own process. */
@NullMarked
package dev.fencing.gradle;

import org.jspecify.annotations.NullMarked;
