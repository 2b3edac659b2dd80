package dev.fencing.sqlrules.check;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.FileRange;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.sql.PrefixedPattern;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Verbs;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.syntax.dialect.DialectNames;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.allowance.AllowanceComment;
import dev.fencing.sqlrules.allowance.AllowanceMessages;
import dev.fencing.sqlrules.allowance.AllowanceTerms;
import dev.fencing.sqlrules.classify.Sentences;
import dev.fencing.sqlrules.context.DeclaredTable;
import dev.fencing.sqlrules.context.DeclaredTables;
import dev.fencing.sqlrules.context.WriteMentions;
import dev.fencing.sqlrules.message.AllowanceSyntax;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reports the files, or parts of files, that were not analysed and may write a protected table, unless an allowance
 * covers them.
 */
public final class UnreadPartCheck {

    /**
     * Matches a schema or alias with its dot, such as {@code orders.} in {@code orders.archive}. That word is not a
     * table, even if a declared table has the same name.
     */
    private static final Pattern QUALIFIER = Pattern.compile("[\\p{L}\\w]++[\"`\\]}\\\\]*+\\.");

    /**
     * Matches the start of a SQL write up to its target tables, such as {@code DELETE FROM inventory}, in a file of any
     * format. Every repetition in the pattern is bounded, so the search takes linear time.
     */
    private static final PrefixedPattern WRITE = new PrefixedPattern(
            "(?i)\\b(?:update(?=\\s(?<joined>[^;]{1,200}?)\\sset\\s)|(?!update)(?:" + Verbs.COMMON_WRITES.beforeTable()
                    + "))" + "\\s{1,80}+(?:only\\s{1,80}+)?[\\p{L}\\w$%{}.\"`\\[\\]\\\\]{1,200}+",
            Verbs.COMMON_WRITES.toArray());

    /** How many characters of a possible statement are examined to tell SQL from English, such as a button label. */
    private static final int SAMPLE = 400;

    private static final Pattern WORD = Pattern.compile("\\S{1,1000}");

    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_$]++");

    private final DeclaredTables tables;
    private final LocalDate today;
    private final List<Finding> findings = new ArrayList<>();
    private final List<WriteSite> sites = new ArrayList<>();
    private final Set<String> appliedComments = new HashSet<>();

    private UnreadPartCheck(Declarations declarations, LocalDate today) {
        this.tables = new DeclaredTables(declarations);
        this.today = today;
    }

    /**
     * Returns {@code analysed} plus the findings for the parts that were not analysed. If an allowance applies to such
     * a part, any finding in {@code analysed} that calls it unused or invalid is dropped.
     */
    public static CheckResult addTo(
            CheckResult analysed, List<UnreadPart> parts, Declarations declarations, LocalDate today) {
        UnreadPartCheck check = new UnreadPartCheck(declarations, today);
        parts.stream()
                .filter(part -> !declarations.isEmpty() || part.kind() == UnreadPart.Kind.CORRUPT)
                .forEach(check::check);
        List<Finding> kept = analysed.findings().stream()
                .filter(finding -> !check.supersedes(finding))
                .toList();
        return new CheckResult(kept, analysed.sites()).and(new CheckResult(check.findings, check.sites));
    }

    private boolean supersedes(Finding finding) {
        return (finding.rule() == Rule.UnusedAllowance || finding.rule() == Rule.InvalidAllowance)
                && appliedComments.contains(finding.start() + " " + finding.path());
    }

    private void check(UnreadPart part) {
        Set<TableName> named = new LinkedHashSet<>();
        boolean mayWrite = part.kind() == UnreadPart.Kind.TARGETED
                ? namesProtectedTable(part.content())
                : part.kind().isForDatabase();
        Optional<Matcher> next = WRITE.find(part.content(), 0);
        while (next.isPresent()) {
            Matcher write = next.get();
            next = WRITE.find(part.content(), write.end());
            String head = part.content().substring(write.start(), Math.max(write.end(), write.end("joined")));
            Set<DeclaredTable> declared = WriteMentions.in(
                            List.of(QUALIFIER.matcher(head).replaceAll(" ")), tables::named)
                    .tables();
            boolean isNew = (!mayWrite && part.kind() != UnreadPart.Kind.INERT)
                    || declared.stream().anyMatch(table -> !named.contains(table.name()));
            if (isNew && (part.kind().isForDatabase() || isSql(part.content(), write))) {
                mayWrite = true;
                declared.forEach(table -> named.add(table.name()));
            }
        }
        if (!mayWrite) {
            return;
        }
        if (part.kind() == UnreadPart.Kind.CORRUPT) {
            report(part, Rule.UnparsableSql, Optional.empty(), "");
        } else if (named.isEmpty()) {
            report(part, Rule.UnreadInput, Optional.empty(), " It may write a protected table.");
        } else {
            named.forEach(table ->
                    report(part, Rule.UnparsableSql, Optional.of(table), " It appears to write " + table + "."));
        }
    }

    private boolean namesProtectedTable(String content) {
        return NAME.matcher(content)
                .results()
                .anyMatch(name -> tables.names().contains(name.group().toLowerCase(Locale.ROOT)));
    }

    /**
     * Whether a match of {@link #WRITE} is SQL rather than English. The format of the file is unknown, so the statement
     * is tried with several possible ends: its closing quote, an XML end tag, the end of its line or of the sample.
     */
    private static boolean isSql(String content, Matcher write) {
        String sample = content.substring(write.start(), Math.min(content.length(), write.start() + SAMPLE));
        char before = write.start() == 0 ? ' ' : content.charAt(write.start() - 1);
        int afterTable = write.end() - write.start();
        int line = sample.indexOf('\n', afterTable);
        int quote = "\"'`".indexOf(before) >= 0 ? sample.indexOf(before) : -1;
        return Stream.of(quote, sample.indexOf("</"), line, sample.length())
                .filter(end -> end > 0)
                .limit(quote > 0 && quote >= afterTable - 1 ? 1 : 3)
                .map(end -> SqlText.of(sample.substring(0, end)))
                .anyMatch(text -> Sentences.containsWrite(text, DialectNames.detect(text)));
    }

    private void report(UnreadPart part, Rule rule, Optional<TableName> table, String consequence) {
        for (AllowanceComment comment : AllowanceComment.in(part.comments())) {
            AllowanceTerms allowance = comment.terms();
            Optional<String> problem = comment.problem(tables.declarations(), today);
            if (problem.isEmpty() && !allowance.covers(table.stream().toList())) {
                continue;
            }
            int start = part.comments().sourceOffset(comment.start());
            appliedComments.add(start + " " + part.path());
            if (problem.isPresent()) {
                findings.add(AllowanceMessages.invalidComment(problem.get(), "Write it as: " + AllowanceSyntax.FORM)
                        .at(
                                part.path(),
                                start,
                                part.comments().sourceOffset(comment.end() - 1) + 1,
                                allowance.tables().stream().findFirst()));
            } else {
                allowance
                        .tables()
                        .forEach(name -> sites.add(new WriteSite(
                                tables.named(name).get(0).name().toString(),
                                "UNREAD",
                                part.path(),
                                part.start(),
                                WriteSite.Status.ALLOWED,
                                allowance.reason())));
            }
            return;
        }
        Finding finding = Finding.of(
                rule,
                new FileRange(part.path(), part.start(), part.end()),
                table.map(TableName::toString),
                part.reason() + consequence,
                Fix.of(part.remedy()));
        // A baseline entry must stop matching when the unanalysed content changes. By default a baseline hashes only
        // the finding's range, which may be just a reference to a file. If the content is longer than that range,
        // attach a hash of the content.
        findings.add(
                part.content().length() <= part.end() - part.start()
                        ? finding
                        : finding.about(StatementDigest.of(
                                WORD.matcher(part.content()).results().map(MatchResult::group))));
    }
}
