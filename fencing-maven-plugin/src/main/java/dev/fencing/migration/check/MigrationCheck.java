package dev.fencing.migration.check;

import dev.fencing.input.Inputs;
import dev.fencing.input.file.Step;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.FenceChecker;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Indirection;
import dev.fencing.rule.Migration;
import dev.fencing.rule.Rule;
import dev.fencing.rule.WriteSite;
import dev.fencing.rule.result.Results;
import dev.fencing.schema.Schema;
import dev.fencing.sql.Chars;
import dev.fencing.table.TableName;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks migration histories, and places Java migrations in them. */
public final class MigrationCheck {

    /** Matches a routine, trigger or rule, which still runs after the migration that creates it. */
    private static final Pattern LASTING =
            Pattern.compile("(?i)\\bcreate\\b[^;(]{0,100}\\b(?:function|procedure|trigger|rule|event|package)\\b");

    /** The rules for writes, which do not apply before a table is protected. */
    private static final Set<Rule> OF_WRITES = EnumSet.of(
            Rule.UnfencedWrite,
            Rule.UnverifiableWrite,
            Rule.UnverifiableSql,
            Rule.UnfencedClaim,
            Rule.UnfencedAcknowledgement);

    private final Inputs inputs;
    private final FenceChecker checker;

    private final String dialect;

    public MigrationCheck(Inputs inputs, FenceChecker checker) {
        this(inputs, checker, "auto");
    }

    /** @param dialect the value of {@code fencing.dialect} */
    public MigrationCheck(Inputs inputs, FenceChecker checker, String dialect) {
        this.dialect = dialect.strip().toLowerCase(Locale.ROOT);
        this.inputs = inputs;
        this.checker = checker;
    }

    /** Returns the schema after all migrations. */
    public Schema schema() {
        return after(Schema.unknown());
    }

    /** The same on top of another module's schema. */
    public Schema after(Schema before) {
        Schema schema = before;
        for (List<Step> history : inputs.histories()) {
            schema = checker.knowing(schema).schemaAfter(migrations(history));
        }
        return schema;
    }

    /** Checks the SQL. A statement in several histories is reported once. */
    public CheckResult sql() {
        List<Finding> findings = new ArrayList<>();
        List<WriteSite> sites = new ArrayList<>();
        Set<String> reported = new HashSet<>();
        for (List<Step> history : inputs.histories()) {
            CheckResult result = check(history);
            result.findings().stream()
                    .filter(finding -> !reported.contains(key(finding)))
                    .forEach(findings::add);
            result.findings().forEach(finding -> reported.add(key(finding)));
            sites.addAll(result.sites());
        }
        // The Java analysis reports the DDL in Java migrations itself.
        findings.removeIf(finding -> finding.path().endsWith(".java") && finding.rule() != Rule.EpochColumnMissing);
        return new CheckResult(findings, sites);
    }

    /**
     * Removes from the result of the Java analysis the writes of migrations that run before their table is protected.
     */
    public CheckResult inHistory(CheckResult java) {
        Map<String, Set<String>> protectedIn = new HashMap<>();
        for (List<Step> history : inputs.histories()) {
            if (history.stream().allMatch(step -> step.javaFiles().isEmpty())) {
                continue;
            }
            List<Set<TableName>> tables = checker.protectedTables(migrations(history));
            for (int i = 0; i < history.size(); i++) {
                for (String path : history.get(i).javaFiles()) {
                    protectedIn
                            .computeIfAbsent(path, p -> new HashSet<>())
                            .addAll(tables.get(i).stream()
                                    .map(TableName::toString)
                                    .toList());
                }
            }
        }
        protectedIn
                .keySet()
                .removeIf(path -> LASTING.matcher(inputs.texts().getOrDefault(path, Chars.of("")))
                        .find());
        return Results.filter(
                java,
                finding -> !(OF_WRITES.contains(finding.rule())
                                || finding.indirection()
                                        .filter(Indirection::isWrite)
                                        .isPresent())
                        || counts(
                                protectedIn.get(finding.path()),
                                finding.table().filter(table -> finding.rule() != Rule.UnverifiableWrite)),
                site -> counts(
                        protectedIn.get(site.path()), Optional.of(site.table()).filter(table -> !table.equals("*"))));
    }

    /** The epoch column is added only for the configured database, so the folders of the others need not have it. */
    private CheckResult check(List<Step> history) {
        CheckResult result = checker.history(migrations(history));
        Set<String> folders = vendorFolders(history);
        boolean ofAnother = !folders.isEmpty()
                && !folders.contains(dialect)
                && inputs.histories().stream()
                        .anyMatch(each -> vendorFolders(each).contains(dialect));
        return Results.filter(result, finding -> !ofAnother || finding.rule() != Rule.EpochColumnMissing);
    }

    private static Set<String> vendorFolders(List<Step> history) {
        return history.stream()
                .filter(step -> !step.isChangeSet())
                .flatMap(step -> step.databases().stream())
                .collect(Collectors.toSet());
    }

    private static boolean counts(@Nullable Set<String> protectedTables, Optional<String> written) {
        return protectedTables == null || written.map(protectedTables::contains).orElse(!protectedTables.isEmpty());
    }

    private static String key(Finding finding) {
        return finding.rule() + " " + finding.table() + " " + finding.start() + " " + finding.path();
    }

    private static List<Migration> migrations(List<Step> history) {
        return history.stream().map(Step::migration).toList();
    }
}
