/** The typed call graph of an application, across its sources and compiled modules. */
@NullMarked
package dev.fencing.java.program.calls;

import org.jspecify.annotations.NullMarked;
