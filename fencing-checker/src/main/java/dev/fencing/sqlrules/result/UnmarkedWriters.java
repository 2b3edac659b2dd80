package dev.fencing.sqlrules.result;

import dev.fencing.finding.WriteSite;
import java.util.Optional;

/** Finds the code whose writes can reach the database in a session that has told the guards nothing. */
public interface UnmarkedWriters {

    /** A method that makes a write, and the position to show for it. */
    record Writer(String name, String path, int start) {}

    /**
     * Returns the method that makes a write, if it has a path without a mark.
     *
     * @param mapperMethod the qualified name of the method, if the write is in a mapper file
     * @param epochIsEnough whether the guards accept it from a session that presents an epoch
     */
    Optional<Writer> unmarked(WriteSite site, Optional<String> mapperMethod, boolean epochIsEnough);
}
