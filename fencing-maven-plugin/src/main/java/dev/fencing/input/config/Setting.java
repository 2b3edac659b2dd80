package dev.fencing.input.config;

import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Region;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A configured value.
 *
 * @param origin where it is set, for findings about it
 * @param inherited whether a parent POM sets it for all modules, so that the files it names may be in just one of them
 */
public record Setting(String value, Region origin, boolean inherited) {

    private static final Pattern WITH_DEFAULT = Pattern.compile("\\$\\{[^{}:]++:([^{}]*+)}");

    Setting withValue(String other) {
        return new Setting(other, origin, inherited);
    }

    /** Records that something this setting names does not exist. */
    public void recordMissing(String what, InputLedger ledger) {
        if (inherited) {
            ledger.exclude(origin.file().path() + "::" + value, "configured for all modules, and not in this one");
        } else {
            ledger.unread(origin.missing(what));
        }
    }

    /** Whether the value is the same wherever the application runs. */
    public boolean isFixed() {
        return !value.contains("${") && !value.matches("@[\\w.-]+@");
    }

    /** Returns the value, with the defaults of any environment variables in it. */
    public String withDefaults() {
        return WITH_DEFAULT.matcher(value).replaceAll("$1").strip();
    }

    /** Returns the items of a comma-separated value. */
    public List<String> items() {
        return Stream.of(withDefaults().split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }
}
