package dev.fencing.sql;

/**
 * SQL text with its file and dialect.
 *
 * <p>Released API: keep its name, package and public members.
 *
 * @param path the file as shown in reports, relative to the project, with forward slashes
 */
public record SqlSource(String path, SqlText text, Dialect dialect) {}
