package dev.fencing.sql.syntax.script;

import java.util.BitSet;
import java.util.List;

/**
 * The statements of a text in one dialect.
 *
 * @param ambiguous the offsets of the quotes, comments and commands that another database may read differently
 */
public record Split(List<ScriptStatement> statements, DialectFit fit, BitSet ambiguous) {}
