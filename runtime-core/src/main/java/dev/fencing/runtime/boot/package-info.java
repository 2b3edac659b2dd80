/** Auto-configuration for Spring Boot. */
@NullMarked
package dev.fencing.runtime.boot;

import org.jspecify.annotations.NullMarked;
