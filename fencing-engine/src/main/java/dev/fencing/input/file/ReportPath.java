package dev.fencing.input.file;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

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
        Path path = sameSystem ? from.relativize(absolute) : absolute;
        String shown = path.toString().replace(absolute.getFileSystem().getSeparator(), "/");
        if (shown.indexOf('\uFFFD') < 0 || !sameSystem) {
            return shown;
        }
        // The locale cannot decode the name, as the POSIX locale cannot beyond ASCII. A URI has its bytes.
        List<String> names = List.of(absolute.toUri().getPath().split("/", 0));
        String up = shown.replaceFirst("(?s)^((?:\\.\\./)*+).*", "$1");
        int below = path.getNameCount() - up.length() / "../".length();
        return up + String.join("/", names.subList(names.size() - below, names.size()));
    }

    /** Returns the file that a path names in a folder. A name that the locale cannot encode is taken to be in UTF-8. */
    public static Path resolve(Path folder, String path) {
        try {
            return folder.resolve(path);
        } catch (InvalidPathException invalid) {
            if (!folder.getFileSystem().getSeparator().equals("/") || path.indexOf(0) >= 0) {
                throw invalid;
            }
            String escaped = HexFormat.of().withPrefix("%").formatHex(path.getBytes(StandardCharsets.UTF_8));
            String base =
                    path.startsWith("/") ? "file://" : folder.toUri().toString().replaceFirst("/?$", "/");
            return Path.of(URI.create(base + escaped.replace("%2f", "/")));
        }
    }
}
