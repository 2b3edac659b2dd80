package dev.fencing.sql.script;

import dev.fencing.sql.Tokens;

/**
 * One statement of a script, without its terminator.
 *
 * @param tokens its tokens
 * @param dataOnly whether it certainly changes nothing but rows: no schema, variable or control flow
 * @param copyData whether the lines behind it were data ({@code COPY … FROM stdin}) and were passed over
 * @param rowsRun whether the client runs what its rows say as statements ({@code \gexec})
 * @param batch what it shares its variables with
 */
public record Statement(Tokens tokens, boolean dataOnly, boolean copyData, boolean rowsRun, Batch batch) {

    /**
     * A comment of the text.
     *
     * @param start where it begins, its marks included
     * @param end where it ends, exclusive, its marks included
     */
    public record Comment(int start, int end, String text) {}
}
