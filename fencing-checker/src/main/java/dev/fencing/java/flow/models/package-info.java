/** Lists the library models. Each subpackage models one family of libraries. */
@NullMarked
package dev.fencing.java.flow.models;

import org.jspecify.annotations.NullMarked;
