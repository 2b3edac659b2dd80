package dev.fencing.input.java;

import dev.fencing.java.flow.models.generated.GeneratedRepositories;

/**
 * A Java source file.
 *
 * @param path as reports name it, relative to the project, with forward slashes
 */
public record JavaFile(String path, String text) {

    /** Whether a generated file only implements a repository, whose interface is checked instead. */
    public boolean implementsRepository() {
        return GeneratedRepositories.isOne(text);
    }
}
