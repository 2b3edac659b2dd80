/**
 * Checks writes to claim tables: a new claim must raise the job's epoch, and any other change to a held job must
 * compare the epoch.
 */
@NullMarked
package dev.fencing.sql.proof.claim;

import org.jspecify.annotations.NullMarked;
