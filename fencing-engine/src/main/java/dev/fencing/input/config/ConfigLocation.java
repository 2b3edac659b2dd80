package dev.fencing.input.config;

import dev.fencing.input.format.TextFile;
import java.nio.file.Path;

/**
 * A configuration file, and how its tool reads it.
 *
 * @param format the extension that decides its syntax
 * @param encoding the name of its encoding, which does not depend on that of the build
 */
record ConfigLocation(Path path, String format, String encoding) {

    /** A file that its name alone describes. */
    static ConfigLocation of(Path path) {
        return of(path, TextFile.extension(String.valueOf(path.getFileName())));
    }

    /** Boot, Micronaut and Liquibase read a properties file as ISO 8859-1, and other formats as UTF-8. */
    static ConfigLocation of(Path path, String format) {
        return new ConfigLocation(path, format, format.equals("properties") ? "ISO-8859-1" : "UTF-8");
    }

    ConfigLocation in(String otherEncoding) {
        return new ConfigLocation(path, format, otherEncoding);
    }

    ConfigLocation inUtf8() {
        return in("UTF-8");
    }

    /** Returns a file that is read in the same way, such as the variant for a profile. */
    ConfigLocation at(Path other) {
        return new ConfigLocation(other, format, encoding);
    }

    String name() {
        return String.valueOf(path.getFileName());
    }
}
