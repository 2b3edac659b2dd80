package dev.fencing.java.jobs.spring;

import dev.fencing.java.program.resolve.Member;

/** Tells which of the application's methods and interfaces a library implements. */
public interface LibraryImplementations {

    /** Whether a library implements a method, by its annotations, its name or a mapper file. */
    boolean isDeclaration(Member method);

    boolean isRepository(String type);

    boolean isMapper(String type);
}
