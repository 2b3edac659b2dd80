package dev.fencing.baseline.earlier;

import dev.fencing.baseline.Fingerprint;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.sql.syntax.StatementDigest;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Computes the fingerprints of version 1 baselines. Existing files depend on every detail: do not change it. */
public final class LegacyFingerprints {

    private static final int LONGEST = 4_000;

    /** Version 1 divided the writes to a claim table differently between these rules. */
    private static final List<Rule> CLAIM_RULES =
            List.of(Rule.UnfencedClaim, Rule.UnfencedAcknowledgement, Rule.EpochReset);

    private LegacyFingerprints() {}

    public static String of(Fingerprint current) {
        Finding finding = current.finding();
        return hash(rule(finding), finding.table().orElse(""), statement(finding, current.text()));
    }

    /** Returns every fingerprint, with its rule, under which version 1 may have recorded a finding. */
    static Map<String, Rule> candidates(Finding finding, String text) {
        String table = finding.table().orElse("");
        String statement = statement(finding, text);
        Map<String, Rule> candidates = new LinkedHashMap<>();
        candidates.put(hash(rule(finding), table, statement), rule(finding));
        if (CLAIM_RULES.contains(finding.rule())) {
            CLAIM_RULES.forEach(rule -> candidates.put(hash(rule, table, statement), rule));
        }
        // Version 1 resolved no configured placeholders, so it may not have known the table.
        for (Rule rule : List.of(Rule.UnverifiableWrite, Rule.UnverifiableSql)) {
            candidates.put(hash(rule, table, statement), rule);
            candidates.put(hash(rule, "", statement), rule);
        }
        return Collections.unmodifiableMap(candidates);
    }

    private static String hash(Rule rule, String table, String statement) {
        String name = rule.id() + "\n" + table + "\n" + statement;
        byte[] hash = StatementDigest.sha256().digest(name.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(hash, 0, 16);
    }

    /** Version 1 reported dynamic SQL past a limit as {@code UnverifiableSql}. */
    private static Rule rule(Finding finding) {
        return finding.rule() == Rule.UnreadInput ? Rule.UnverifiableSql : finding.rule();
    }

    /** The text from the finding to the end of its statement: a semicolon, an end tag, or an empty line. */
    private static String statement(Finding finding, String text) {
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
}
