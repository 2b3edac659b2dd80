package dev.fencing.input.file;

import java.nio.file.Path;

/** Formats paths for reports: relative to the project, with forward slashes. */
public final class ReportPath {

    private ReportPath() {}

    /**
     * Returns a file's path relative to {@code root}, such as {@code ../db}. Returns the absolute path if no relative
     * one exists, as for a file on another Windows drive.
     */
    public static String of(Path root, Path file) {
        Path absolute = file.toAbsolutePath().normalize();
        Path from = root.toAbsolutePath().normalize();
        boolean sameSystem = absolute.getRoot() != null && absolute.getRoot().equals(from.getRoot());
        String path = (sameSystem ? from.relativize(absolute) : absolute).toString();
        return path.replace(absolute.getFileSystem().getSeparator(), "/");
    }
}
