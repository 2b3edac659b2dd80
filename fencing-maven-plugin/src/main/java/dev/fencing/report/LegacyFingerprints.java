package dev.fencing.report;

import dev.fencing.rule.Finding;
import dev.fencing.rule.Rule;
import dev.fencing.sql.Chars;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes the fingerprints of version 1 baselines. Existing files depend on every detail: do not change it. */
final class LegacyFingerprints {

    private static final int LONGEST = 4_000;

    private LegacyFingerprints() {}

    static String of(Finding finding, Chars text) {
        String name = rule(finding).id() + "\n" + finding.table().orElse("") + "\n" + statement(finding, text);
        byte[] hash = sha256().digest(name.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(hash, 0, 16);
    }

    /** Version 1 reported dynamic SQL past a limit as {@code UnverifiableSql}. */
    static Rule rule(Finding finding) {
        return finding.rule() == Rule.UnreadInput ? Rule.UnverifiableSql : finding.rule();
    }

    /** The text from the finding to the end of its statement: a semicolon, an end tag, or an empty line. */
    private static String statement(Finding finding, Chars text) {
        int start = Math.max(0, Math.min(finding.start(), text.length()));
        int least = Math.max(start, Math.min(finding.end(), text.length()));
        StringBuilder statement = new StringBuilder();
        boolean gap = false;
        int lineEnds = 0;
        for (int at = start; at < text.length() && statement.length() < LONGEST; at++) {
            char c = text.charAt(at);
            if (Character.isWhitespace(c)) {
                gap = true;
                lineEnds += c == '\n' ? 1 : 0;
                continue;
            }
            boolean past = at >= least;
            if (past && (c == ';' || lineEnds > 1 || text.startsWith("</", at))) {
                break;
            }
            if (gap && statement.length() > 0) {
                statement.append(' ');
            }
            gap = false;
            lineEnds = 0;
            statement.append(c);
        }
        return statement.toString();
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("Every Java platform has SHA-256", impossible);
        }
    }
}
