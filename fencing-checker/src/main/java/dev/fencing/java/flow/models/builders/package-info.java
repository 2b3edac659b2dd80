/** Models jOOQ, QueryDSL and the JPA Criteria API. */
@NullMarked
package dev.fencing.code.models.builders;

import org.jspecify.annotations.NullMarked;
