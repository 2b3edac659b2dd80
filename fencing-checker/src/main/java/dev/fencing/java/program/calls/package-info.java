/** The typed call graph of an application, across its sources and compiled modules. */
@NullMarked
package dev.fencing.code.calls;

import org.jspecify.annotations.NullMarked;
