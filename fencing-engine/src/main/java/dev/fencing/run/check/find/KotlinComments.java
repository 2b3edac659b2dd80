package dev.fencing.run.check.find;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.run.check.read.KotlinFiles;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.syntax.StatementDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies what only the text of a Kotlin file says: {@code @Suppress}, and the allowances in its comments. */
final class KotlinComments {

    private record Sql(Optional<String> table, Optional<StatementDigest> statement) {}

    private record Use(String path, int start) {}

    private static final Pattern SUPPRESS = Pattern.compile(
            "(?m)^([ \\t]*+)(?:@[\\w.]++(?:\\([^()\\n]*+\\))?[ \\t]++)*?@(file:)?Suppress(?:Warnings)?\\(([^()]*+)\\)");
    private static final Pattern ALLOW = Pattern.compile("fencing:allow");
    private static final Pattern ALLOW_FILE =
            Pattern.compile("(?m)^[ \\t]*+//[ \\t]*+fencing:allow-file[ \\t]++(\\S++)[ \\t]++because[ \\t]++(\\S.*+)");

    /** A range in which a rule or a table is not reported. */
    private record Region(int start, int end, BiPredicate<String, String> ruleAndTable, Optional<String> allowance) {

        String reason() {
            return allowance.orElse("@Suppress");
        }
    }

    private final Map<String, List<Region>> regions = new HashMap<>();
    private final CheckResult ofStrings;
    private final List<SqlSource> strings;

    /** The SQL that has an allowance wherever the module has it. A constant's finding is shown where it is used. */
    private final Set<Sql> allowedSql;

    /** @param check checks Kotlin strings on their own, as if they had no classes */
    KotlinComments(LoadedModule module, Function<List<SqlSource>, CheckResult> check) {
        this.strings = module.kotlin().strings();
        this.ofStrings = check.apply(strings);
        this.allowedSql = sqlOf(check.apply(strings.stream()
                .filter(each -> ALLOW.matcher(each.text().text()).find())
                .map(each -> new SqlSource(each.path(), each.text().replace(ALLOW, ""), each.dialect()))
                .toList()));
        allowedSql.removeAll(sqlOf(ofStrings));
        for (String path : module.kotlin().decompiled().keySet()) {
            String text = String.valueOf(module.inputs().texts().get(path));
            SUPPRESS.matcher(text)
                    .results()
                    .forEach(found -> add(
                            path,
                            new Region(
                                    startOfAnnotations(text, found.start()),
                                    found.group(2) == null ? endOfDeclaration(text, found) : text.length(),
                                    (rule, table) -> found.group(3).contains('"' + rule + '"')
                                            || found.group(3).contains("\"all\""),
                                    Optional.empty())));
            ALLOW_FILE
                    .matcher(text)
                    .results()
                    .forEach(found -> add(
                            path,
                            new Region(
                                    0,
                                    text.length(),
                                    (rule, table) -> table.equalsIgnoreCase(found.group(1)),
                                    Optional.of(found.group(2).strip()))));
            for (WriteSite site : ofStrings.sites()) {
                if (site.path().equals(path) && site.status() == WriteSite.Status.ALLOWED) {
                    stringAt(path, site.start())
                            .ifPresent(string -> add(
                                    path,
                                    new Region(
                                            text.lastIndexOf('\n', site.start()),
                                            end(string),
                                            (rule, table) -> table.equals(site.table()),
                                            Optional.of(site.note()))));
                }
            }
        }
    }

    CheckResult apply(CheckResult result) {
        Set<Use> uses = result.findings().stream()
                .filter(this::hasAllowedSql)
                .map(each -> new Use(each.path(), each.start()))
                .collect(Collectors.toSet());
        return new CheckResult(
                Stream.concat(
                                result.findings().stream()
                                        .filter(each -> !isWaived(each) && !hasAllowedSql(each))
                                        .map(this::withDigestOfString),
                                ofStrings.findings().stream().filter(each -> each.rule() == Rule.InvalidAllowance))
                        .toList(),
                result.sites().stream()
                        .map(site -> region(site.path(), site.start(), site.note(), site.table())
                                .map(Region::reason)
                                .or(() -> Optional.of("fencing:allow at its SQL")
                                        .filter(any -> uses.contains(new Use(site.path(), site.start()))))
                                .filter(any -> site.status() == WriteSite.Status.VIOLATING)
                                .map(site::allowed)
                                .orElse(site))
                        .toList());
    }

    /** An allowance of a write holds for all paths to it, and {@code @Suppress} only where a finding is shown. */
    private boolean isWaived(Finding finding) {
        return region(
                                finding.path(),
                                finding.start(),
                                finding.rule().id(),
                                finding.table().orElse(""))
                        .isPresent()
                || finding.evidence()
                        .paths()
                        .map(CallPaths::writes)
                        .filter(writes -> !writes.isEmpty()
                                && writes.stream().allMatch(write -> {
                                    Finding at = write.calls()
                                            .get(write.calls().size() - 1)
                                            .at();
                                    return region(at.path(), at.start(), "", write.table())
                                            .flatMap(Region::allowance)
                                            .isPresent();
                                }))
                        .isPresent();
    }

    private boolean hasAllowedSql(Finding finding) {
        return KotlinFiles.isKotlin(finding.path())
                && finding.evidence()
                        .paths()
                        .map(CallPaths::writes)
                        .filter(writes -> !writes.isEmpty())
                        .map(writes -> writes.stream()
                                .allMatch(
                                        write -> allowedSql.contains(new Sql(Optional.of(write.table()), write.sql()))))
                        .orElseGet(() -> allowedSql.contains(
                                new Sql(finding.table(), finding.identity().statement())));
    }

    private static Set<Sql> sqlOf(CheckResult result) {
        return result.findings().stream()
                .filter(each -> each.identity().statement().isPresent())
                .map(each -> new Sql(each.table(), each.identity().statement()))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** A string has one fingerprint, whether or not its file has been compiled. */
    private Finding withDigestOfString(Finding finding) {
        Optional<SqlSource> string = stringAt(finding.path(), finding.start());
        return ofStrings.findings().stream()
                .filter(each -> string.isPresent()
                        && finding.evidence().paths().isEmpty()
                        && each.table().equals(finding.table())
                        && stringAt(each.path(), each.start()).equals(string))
                .flatMap(each -> each.identity().statement().stream())
                .findFirst()
                .map(finding::about)
                .orElse(finding);
    }

    private Optional<SqlSource> stringAt(String path, int offset) {
        return strings.stream()
                .filter(each ->
                        each.path().equals(path) && each.text().sourceOffset(0) <= offset && offset <= end(each))
                .findFirst();
    }

    private static int end(SqlSource string) {
        return string.text().sourceOffset(string.text().length());
    }

    private void add(String path, Region region) {
        regions.computeIfAbsent(path, key -> new ArrayList<>()).add(region);
    }

    private Optional<Region> region(String path, int offset, String rule, String table) {
        return regions.getOrDefault(path, List.of()).stream()
                .filter(each -> each.start() <= offset
                        && offset < each.end()
                        && each.ruleAndTable().test(rule, table))
                .findFirst();
    }

    /** Goes up over the lines that hold only an annotation. */
    private static int startOfAnnotations(String text, int line) {
        int start = line;
        while (start > 1) {
            int above = text.lastIndexOf('\n', start - 2) + 1;
            if (!text.substring(above, start).strip().matches("@[\\w.]++(?:\\([^()]*+\\))?")) {
                break;
            }
            start = above;
        }
        return start;
    }

    /** A declaration is its first line, and the lines after it that are indented further or close a bracket. */
    private static int endOfDeclaration(String text, MatchResult annotation) {
        boolean hasBegun = false;
        for (int at = annotation.start(); at < text.length(); ) {
            int end = text.indexOf('\n', at) < 0 ? text.length() : text.indexOf('\n', at) + 1;
            String line = text.substring(at, end);
            int indent = line.length() - line.stripLeading().length();
            int own = annotation.group(1).length();
            if (!line.isBlank() && indent <= own) {
                boolean closes = indent == own && ")}".indexOf(line.charAt(indent)) >= 0;
                if (hasBegun && !closes) {
                    return at;
                }
                hasBegun |= !closes && !line.strip().matches("(?:@[\\w.]++(?:\\([^()]*+\\)?)?\\s*+)++");
            }
            at = end;
        }
        return text.length();
    }
}
