package dev.fencing.run.config;

/** Shortens and cleans a user's text for a message. */
public final class ShownText {

    private static final int LONGEST = 120;

    private ShownText() {}

    public static String of(String text) {
        String clean = text.replaceAll("\\p{Cntrl}", "?");
        return clean.length() > LONGEST ? clean.substring(0, LONGEST) + "…" : clean;
    }
}
