package dev.fencing.input.file;

import java.nio.file.Path;

/**
 * A file or folder to read.
 *
 * @param named whether the user named it, so that its files are read whatever their extension
 */
public record Location(Path path, boolean named) {}
