package dev.fencing.database.migrations;

import java.math.BigInteger;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Continues a project's numbering of migrations, with the same separators and leading zeros. */
final class NextVersion {

    private static final Pattern NUMBER = Pattern.compile("[0-9]++");
    private static final Pattern DATE = Pattern.compile("20\\d\\d(?:0[1-9]|1[0-2])[0-3]\\d");
    private static final DateTimeFormatter TIMESTAMP = DateTimeFormatter.ofPattern("yyyyMMddHHmmssSSS", Locale.ROOT);
    private static final int DATE_DIGITS = 8;

    /** With fewer digits than a date, an hour and a minute have, the digits after a date count the day's migrations. */
    private static final int TIME_DIGITS = 12;

    private NextVersion() {}

    /** Returns the current time in the format of a version that starts with a date, or else its successor. */
    static String after(String latest, LocalDateTime now) {
        String digits = latest.replaceAll("\\D", "");
        if (!DATE.matcher(digits).lookingAt()) {
            return increment(latest);
        }
        String time = TIMESTAMP.format(now) + "0".repeat(digits.length());
        String next = time.substring(0, digits.length());
        if (digits.length() > DATE_DIGITS && digits.length() < TIME_DIGITS) {
            next = time.substring(0, DATE_DIGITS) + "0".repeat(digits.length() - DATE_DIGITS - 1) + "1";
        }
        if (next.compareTo(digits) <= 0) {
            return increment(latest);
        }
        StringBuilder version = new StringBuilder(latest);
        for (int i = 0, used = 0; i < version.length(); i++) {
            if (Character.isDigit(version.charAt(i))) {
                version.setCharAt(i, next.charAt(used++));
            }
        }
        return version.toString();
    }

    /** Adds one to the last number. */
    static String increment(String version) {
        MatchResult last =
                NUMBER.matcher(version).results().reduce((one, next) -> next).orElseThrow();
        String number = new BigInteger(last.group()).add(BigInteger.ONE).toString();
        return version.substring(0, last.start())
                + "0".repeat(Math.max(0, last.group().length() - number.length()))
                + number;
    }
}
