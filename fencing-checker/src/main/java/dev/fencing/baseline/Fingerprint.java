package dev.fencing.baseline;

import dev.fencing.rule.Finding;
import dev.fencing.rule.Rule;
import java.util.Map;

/**
 * A finding with its hashes of versions 1 and 2, which SARIF also uses. Version 1 is computed on demand, because few
 * runs need it.
 */
public final class Fingerprint {

    private final Finding finding;
    private final String text;
    private final boolean isQuotable;
    private final String current;

    Fingerprint(Finding finding, String text, boolean isQuotable, String current) {
        this.finding = finding;
        this.text = text;
        this.isQuotable = isQuotable;
        this.current = current;
    }

    /** Returns the version 2 hash. */
    public String current() {
        return current;
    }

    /** Returns the version 1 hash. */
    public String legacy() {
        return LegacyFingerprints.of(finding, text);
    }

    public Finding finding() {
        return finding;
    }

    String text() {
        return text;
    }

    /** Returns the file's text if an entry may quote it, and otherwise nothing. */
    String quotableText() {
        return isQuotable ? text : "";
    }

    String line() {
        return BaselineEntry.text(text, finding.start());
    }

    Map<String, Rule> legacyCandidates() {
        return LegacyFingerprints.candidates(finding, text);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Fingerprint fingerprint && current.equals(fingerprint.current);
    }

    @Override
    public int hashCode() {
        return current.hashCode();
    }

    @Override
    public String toString() {
        return current;
    }
}
