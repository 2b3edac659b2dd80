package dev.fencing.sql.script;

import dev.fencing.sql.Tokens;

/**
 * One statement of a script, without its terminator.
 *
 * @param tokens its tokens
 * @param dataOnly whether it certainly changes only rows, and not the schema, variables or control flow
 * @param copyData whether it was followed by inline data ({@code COPY … FROM stdin}), which was skipped
 * @param rowsRun whether the client executes its result rows as statements ({@code \gexec})
 * @param batch the statements that it shares its variables with
 */
public record Statement(Tokens tokens, boolean dataOnly, boolean copyData, boolean rowsRun, Batch batch) {}
