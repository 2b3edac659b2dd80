package dev.fencing.input.file;

import java.nio.file.Path;

/** Formats paths for reports: relative to the project, with forward slashes. */
public final class ReportPath {

    private ReportPath() {}

    /**
     * Returns the path relative to {@code root}, such as {@code ../db}, or the absolute path if there is no such path.
     */
    public static String of(Path root, Path file) {
        Path absolute = file.toAbsolutePath().normalize();
        Path from = root.toAbsolutePath().normalize();
        boolean sameSystem = absolute.getRoot() != null && absolute.getRoot().equals(from.getRoot());
        String path = (sameSystem ? from.relativize(absolute) : absolute).toString();
        return path.replace(absolute.getFileSystem().getSeparator(), "/");
    }
}
