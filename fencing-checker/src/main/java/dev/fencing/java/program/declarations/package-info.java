/** Lists the tables that annotations, entities and repositories name. */
@NullMarked
package dev.fencing.java.program.declarations;

import org.jspecify.annotations.NullMarked;
