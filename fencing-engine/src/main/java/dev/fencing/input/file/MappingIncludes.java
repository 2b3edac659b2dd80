package dev.fencing.input.file;

import dev.fencing.input.format.TextFile;
import dev.fencing.input.format.XmlEntities;
import dev.fencing.sql.SqlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Expands the external XML entities by which a Hibernate mapping includes other files, such as {@code <!ENTITY audit
 * SYSTEM "classpath://audit.xml">}.
 */
public final class MappingIncludes {
    /** The only URL scheme for external entities that Hibernate resolves itself. */
    private static final String SCHEME = "classpath://";

    private MappingIncludes() {}

    /** Returns the mapping's text with its entities expanded. An included file outside the project is not opened. */
    public static SqlText expand(TextFile mapping, InputLedger ledger) {
        return XmlEntities.expand(mapping.text(), location -> fragment(mapping, location, ledger));
    }

    private static Optional<String> fragment(TextFile mapping, String location, InputLedger ledger) {
        if (!location.startsWith(SCHEME)) {
            return Optional.empty();
        }
        Optional<TextFile> fragment = new IncludedFiles(ledger, List.of())
                .referenced(mapping, location, false).stream()
                        .filter(file -> Files.isRegularFile(file) && isInside(file, ledger.root()))
                        .findFirst()
                        .flatMap(ledger::load);
        fragment.ifPresent(ledger::analysed);
        return fragment.map(file -> file.text().replaceFirst("^\\s*+<\\?xml[^>]*+>", ""));
    }

    private static boolean isInside(Path file, Path root) {
        try {
            return file.toRealPath().startsWith(root.toRealPath());
        } catch (IOException unreadable) {
            return false;
        }
    }
}
