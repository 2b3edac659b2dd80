package dev.fencing.input.config;

import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Region;
import dev.fencing.java.values.strings.BootValues;
import java.util.List;
import java.util.stream.Stream;

/**
 * The value of one setting in a configuration file or POM.
 *
 * @param origin the line that sets it, where findings about it are reported
 * @param inherited whether a parent POM sets it for all modules, so that the files it names may exist in only one
 *     module
 */
public record Setting(String value, Region origin, boolean inherited) {

    Setting withValue(String other) {
        return new Setting(other, origin, inherited);
    }

    /**
     * Records that a file or folder named by this setting does not exist. That is a finding, unless the setting comes
     * from a parent POM: the file may then belong to another module.
     */
    public void recordMissing(String what, InputLedger ledger) {
        if (inherited) {
            ledger.exclude(
                    origin.file().path() + "::" + Region.withoutUrls(value),
                    "configured for all modules, and not in this one");
        } else {
            ledger.unread(origin.missing(what));
        }
    }

    /** Whether the value has no unresolved placeholder, such as {@code ${DB_SCHEMA}} or {@code @schema@}. */
    public boolean isFixed() {
        return !value.contains("${") && !value.matches("@[\\w.-]+@");
    }

    /**
     * Returns the value with each placeholder that has a default replaced by it: {@code ${DIR:db}} becomes {@code db}.
     */
    public String withDefaults() {
        return BootValues.withDefaults(value);
    }

    /** Returns the items of a comma-separated value. */
    public List<String> items() {
        return Stream.of(withDefaults().split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }
}
