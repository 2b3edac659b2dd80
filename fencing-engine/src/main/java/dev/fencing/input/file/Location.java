package dev.fencing.input.file;

import java.nio.file.Path;

/**
 * A file or folder to read.
 *
 * @param named true if the user or a configuration names it; false if it is searched by default
 */
public record Location(Path path, boolean named) {}
