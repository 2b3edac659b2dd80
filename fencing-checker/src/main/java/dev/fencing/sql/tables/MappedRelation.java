package dev.fencing.sql.tables;

import dev.fencing.sql.SqlText;
import java.util.Optional;

/**
 * A cascading association in an ORM mapping file.
 *
 * @param attribute the attribute name
 * @param target the qualified name of the target class, if given
 * @param path the file
 * @param start its offset in the file
 * @param comments the preceding comments, converted to SQL comments, which may contain an allowance
 */
public record MappedRelation(String attribute, Optional<String> target, String path, int start, SqlText comments) {}
