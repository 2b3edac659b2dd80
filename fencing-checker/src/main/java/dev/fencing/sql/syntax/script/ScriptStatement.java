package dev.fencing.sql.syntax.script;

import dev.fencing.sql.Tokens;

/**
 * One statement of a script, without its terminator.
 *
 * @param tokens its tokens
 * @param dataOnly whether it certainly changes only rows, and not the schema, variables or control flow
 * @param copyData whether it was followed by inline data ({@code COPY … FROM stdin}), which was skipped
 * @param rowsRun whether psql executes the values of the statement's result as SQL, because {@code \gexec} follows it
 * @param batch the statements that it shares its variables with
 */
public record ScriptStatement(Tokens tokens, boolean dataOnly, boolean copyData, boolean rowsRun, Batch batch) {}
