package dev.fencing.baseline;

/**
 * Identical findings in one file that a baseline suppresses.
 *
 * @param path the file, relative to the root of the build, with forward slashes
 * @param rule the rule id
 * @param fingerprint a hash that does not change when lines move
 * @param count how many findings are suppressed; a further one is reported
 * @param text the source line of the first finding, for readers only
 * @param version how the fingerprint was computed: {@link #LEGACY} or {@link #CURRENT}
 */
public record BaselineEntry(String path, String rule, String fingerprint, int count, String text, int version) {

    public static final int LEGACY = 1;
    public static final int CURRENT = 2;

    /** What a finding must have in common with an entry. */
    record Key(String path, String rule, String fingerprint, int version) {}

    Key key() {
        return new Key(path, rule, fingerprint, version);
    }

    public BaselineEntry withCount(int newCount) {
        return new BaselineEntry(path, rule, fingerprint, newCount, text, version);
    }
}
