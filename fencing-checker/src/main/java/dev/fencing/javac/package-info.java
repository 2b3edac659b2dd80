/** The Error Prone checks, which convert javac's trees and report the findings. */
@NullMarked
package dev.fencing.javac;

import org.jspecify.annotations.NullMarked;
