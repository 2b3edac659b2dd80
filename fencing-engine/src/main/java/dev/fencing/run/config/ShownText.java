package dev.fencing.driver;

/** Shortens and cleans a user's text for a message. */
public final class Shown {

    private static final int LONGEST = 120;

    private Shown() {}

    public static String of(String text) {
        String clean = text.replaceAll("\\p{Cntrl}", "?");
        return clean.length() > LONGEST ? clean.substring(0, LONGEST) + "…" : clean;
    }
}
