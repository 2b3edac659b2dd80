package dev.fencing.report;

import java.util.Locale;

/** How reports classify a write, from best to worst. */
public enum WriteStatus {
    OLD("in a migration from before the protection"),
    FENCED("proved safe from stale workers"),
    ASSUMED("safe if an assumption in the source is true"),
    ALLOWED("exempted in the source"),
    BASELINED("accepted in the baseline"),
    UNVERIFIED("not proved either way"),
    VIOLATING("breaks a rule");

    private final String meaning;

    WriteStatus(String meaning) {
        this.meaning = meaning;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    String meaning() {
        return meaning;
    }
}
