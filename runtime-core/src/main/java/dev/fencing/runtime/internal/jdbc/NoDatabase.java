package dev.fencing.runtime.internal.jdbc;

import javax.sql.DataSource;

/** The pool of a runtime that has started without its database. It lends no connection, so nothing can be claimed. */
public interface NoDatabase extends DataSource {

    /** Returns an exception that says why no job can run. */
    IllegalStateException refusal();
}
