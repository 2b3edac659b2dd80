package dev.fencing.baseline;

import dev.fencing.finding.Finding;

/** A finding with the text of its file, and its hash of version 2, which SARIF also uses. */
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

    public Finding finding() {
        return finding;
    }

    public String text() {
        return text;
    }

    /** Returns the file's text if an entry may quote it, and otherwise nothing. */
    public String quotableText() {
        return isQuotable ? text : "";
    }

    public String line() {
        return BaselineEntry.text(text, finding.start());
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
