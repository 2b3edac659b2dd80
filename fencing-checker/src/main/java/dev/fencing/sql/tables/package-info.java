/**
 * The declared tables: their names, their epoch columns, and the index that passes declarations to dependent modules.
 */
@NullMarked
package dev.fencing.sql.tables;

import org.jspecify.annotations.NullMarked;
