package dev.fencing.run.config;

import dev.fencing.input.DialectByPath;
import dev.fencing.input.format.DialectChoice;
import dev.fencing.run.config.FrontEnd.Option;
import dev.fencing.sql.syntax.dialect.DialectNames;
import dev.fencing.sqlrules.parse.DialectChooser;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Parses {@code fencing.dialect}: one dialect for all files, or detection for each file. */
public final class DialectOption {

    private DialectOption() {}

    public static DialectChoice of(String option, List<String> drivers) {
        if (option.isBlank()) {
            throw new ConfigurationException(Option.DIALECT, "is empty: write auto, or leave it out.");
        }
        try {
            return new DialectByPath(new DialectChooser(option, drivers));
        } catch (IllegalArgumentException unknown) {
            throw new ConfigurationException(
                    Option.DIALECT,
                    "is invalid: "
                            + suggestion(option.strip().toLowerCase(Locale.ROOT))
                                    .orElse(String.valueOf(unknown.getMessage())));
        }
    }

    /** Suggests the dialect for an abbreviated name, or for a name with a version. */
    private static Optional<String> suggestion(String option) {
        return DialectNames.ids().stream()
                .filter(id -> (option.length() > 3 && id.startsWith(option)) || option.startsWith(id))
                .findFirst()
                .map(id -> "unknown dialect '" + option + "'; write " + id + ".");
    }
}
