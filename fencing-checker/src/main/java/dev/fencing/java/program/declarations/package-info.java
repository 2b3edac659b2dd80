/** Lists the tables that annotations, entities and repositories name. */
@NullMarked
package dev.fencing.code.declarations;

import org.jspecify.annotations.NullMarked;
