/** Passes events on to listeners and Flight Recorder. Not part of the API. */
@NullMarked
package dev.fencing.runtime.internal.events;

import org.jspecify.annotations.NullMarked;
