package dev.fencing.sql.syntax.script;

/** How well a text suits the dialect in which it was split, from best to worst. */
public enum DialectFit {
    GOOD,
    /** It may be valid, but looks misread, as when a letter directly follows a string. */
    DOUBTFUL,
    /** The database would reject it, as when a string is never closed. */
    REJECTED
}
