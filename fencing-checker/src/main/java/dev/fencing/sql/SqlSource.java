package dev.fencing.sql;

/**
 * SQL text with its file and dialect.
 *
 * @param path the file as shown in reports, relative to the project, with forward slashes
 */
public record SqlSource(String path, SqlText text, Dialect dialect) {}
