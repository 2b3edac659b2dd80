/**
 * Reads SQL as earlier releases did, so that the entries in their baselines still match. That is done only for a text
 * with a finding. Stored baselines contain these hashes, so the results must not change.
 */
@NullMarked
package dev.fencing.sqlrules.earlier;

import org.jspecify.annotations.NullMarked;
