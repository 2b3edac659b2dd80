package dev.fencing.run.check.complete;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.FileRange;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.Rule;
import dev.fencing.input.Inputs;
import dev.fencing.input.format.TextFile;
import dev.fencing.run.check.read.KotlinFiles;
import dev.fencing.run.config.FrontEnd;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sqlrules.result.ResultFilters;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the tables that Groovy, Scala or uncompiled Kotlin code declares, because its annotations are not read. */
public final class ForeignDeclarations {

    private static final Pattern FILE = Pattern.compile(".*\\.(?:kt|groovy|scala)");

    /** Matches a declaration, and the comments and strings in which one does not count. */
    private static final Pattern DECLARATION = Pattern.compile(
            "(?s)/\\*.*?\\*/|//[^\\n]*+|\"[^\"\\n]*+\"|@(?:dev\\.fencing\\.annotations\\.)?(FencedTable|ClaimTable)\\b");

    private static final Pattern NAMED = Pattern.compile("\\s*+\\((?:[^()]{0,500}?\\bvalue\\s*+=)?\\s*+\"([^\"]++)\"");
    private static final Pattern MAPPED =
            Pattern.compile("@(?:[\\w.]{0,80}\\.)?Table\\s*+\\((?:[^()]{0,500}?\\bname\\s*+=)?\\s*+\"([^\"]++)\"");
    private static final Pattern TYPE = Pattern.compile("(?<!:)\\b(?:class|object|interface|trait)\\s++(\\w++)");

    private ForeignDeclarations() {}

    /** A table that is also declared in Java or in an option is protected, and so is not reported. */
    public static CheckResult in(Inputs inputs, Declarations declarations, FrontEnd frontEnd) {
        Set<String> declared = declarations.names().stream()
                .map(table -> letters(table.name()))
                .collect(Collectors.toSet());
        Set<String> analysed = inputs.sources().stream().map(TextFile::path).collect(Collectors.toSet());
        return new CheckResult(
                inputs.texts().entrySet().stream()
                        .filter(file -> FILE.matcher(file.getKey()).matches())
                        .filter(file -> !analysed.contains(file.getKey()))
                        .sorted(Map.Entry.comparingByKey())
                        .flatMap(file -> in(file.getKey(), file.getValue(), declared, frontEnd))
                        .toList(),
                List.of());
    }

    /** The finding at a declaration already says that its Kotlin file is unread. */
    static CheckResult withoutRepeats(CheckResult result, CheckResult declarations) {
        Set<String> reported = declarations.findings().stream()
                .map(Finding::path)
                .filter(KotlinFiles::isKotlin)
                .collect(Collectors.toSet());
        return ResultFilters.filter(result, each -> each.rule() != Rule.UnreadInput || !reported.contains(each.path()));
    }

    private static Stream<Finding> in(String path, String text, Set<String> declared, FrontEnd frontEnd) {
        return DECLARATION
                .matcher(text)
                .results()
                .filter(found -> found.group(1) != null
                        && table(text, found)
                                .map(ForeignDeclarations::letters)
                                .filter(declared::contains)
                                .isEmpty())
                .map(found -> unread(path, found, frontEnd));
    }

    private static Finding unread(String path, MatchResult found, FrontEnd frontEnd) {
        String message = "This @" + found.group(1)
                + (KotlinFiles.isKotlin(path) ? " has no current class file" : " is not in Java")
                + ", so its table is neither checked nor guarded.";
        String fix = KotlinFiles.isKotlin(path)
                ? KotlinFiles.howToCompile(frontEnd)
                : "Declare the table on a Java class or in package-info.java too, or in fencing."
                        + (found.group(1).equals("FencedTable") ? "tables." : "claimTables.");
        return Finding.of(
                Rule.UnreadInput,
                new FileRange(path, found.start(), found.end()),
                Optional.empty(),
                message,
                Fix.of(fix));
    }

    /** Returns the name in the annotation, else that in the class's {@code @Table}, else that of the class. */
    private static Optional<String> table(String text, MatchResult annotation) {
        Matcher named = NAMED.matcher(text).region(annotation.end(), text.length());
        if (named.lookingAt()) {
            return Optional.of(named.group(1));
        }
        Matcher type = TYPE.matcher(text);
        int previous = 0;
        while (type.find()) {
            if (type.start() > annotation.start()) {
                Matcher mapped = MAPPED.matcher(text).region(previous, type.start());
                return Optional.of(mapped.find() ? mapped.group(1) : type.group(1));
            }
            previous = type.end();
        }
        return Optional.empty();
    }

    /** Reduces a name to what every naming strategy keeps. */
    private static String letters(String name) {
        return name.substring(name.lastIndexOf('.') + 1)
                .replaceAll("[^\\p{L}\\p{N}]", "")
                .toLowerCase(Locale.ROOT);
    }
}
