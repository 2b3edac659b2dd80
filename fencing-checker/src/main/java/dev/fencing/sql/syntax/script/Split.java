package dev.fencing.sql.script;

import java.util.BitSet;
import java.util.List;

/**
 * The statements of a text in one dialect.
 *
 * @param ambiguous the offsets of the quotes, comments and commands that another database may read differently
 */
public record Split(List<Statement> statements, Fit fit, BitSet ambiguous) {}
