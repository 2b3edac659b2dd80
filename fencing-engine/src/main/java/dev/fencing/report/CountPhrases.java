package dev.fencing.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Formats counts and lists. */
public final class CountPhrases {

    private CountPhrases() {}

    /** {@code 1 file}, {@code 2 files}, {@code no files}. */
    public static String of(long count, String noun) {
        return (count == 0 ? "no" : Long.toString(count)) + " " + noun + (count == 1 ? "" : "s");
    }

    /** {@code a, b and 3 more}. */
    public static String list(List<?> items, int limit) {
        return items.stream().limit(limit).map(String::valueOf).collect(Collectors.joining(", "))
                + (items.size() > limit ? " and " + (items.size() - limit) + " more" : "");
    }

    /** {@code 2 errors and 1 warning}, or {@code no new findings, 3 in the baseline}. */
    static String findings(long errors, long warnings, long baselined) {
        List<String> parts = new ArrayList<>();
        if (errors > 0) {
            parts.add(of(errors, "error"));
        }
        if (warnings > 0) {
            parts.add(of(warnings, "warning"));
        }
        if (parts.isEmpty()) {
            parts.add(baselined == 0 ? "no findings" : "no new findings");
        }
        return String.join(" and ", parts)
                + (baselined == 0
                        ? ""
                        : ", " + baselined + (errors + warnings == 0 ? "" : " more") + " in the baseline");
    }
}
