/** Models jOOQ, QueryDSL and the JPA Criteria API. */
@NullMarked
package dev.fencing.java.flow.models.builders;

import org.jspecify.annotations.NullMarked;
