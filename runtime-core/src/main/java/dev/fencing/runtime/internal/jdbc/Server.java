package dev.fencing.runtime.internal.jdbc;

/**
 * A server's own answer to the question where a connection leads.
 *
 * @param database the session's database, or an empty string if it has none
 * @param instance tells the server, or the cluster of writers, from all others. It may change with a restart.
 * @param isReadOnly whether it is a replica, or a primary that has been replaced
 */
public record Server(String database, String instance, boolean isReadOnly) {}
