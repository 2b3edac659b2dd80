package dev.fencing.run.survey;

import dev.fencing.database.migrations.LeaseTable;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.run.check.read.Build;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.check.read.Program;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Declares every table that a program's migrations, entities, mappers and SQL name. A wrong guess does no harm, because
 * the survey shows only the tables for which the check then finds a write.
 */
public final class AllTables {
    /** White space, or the end of one string literal and the start of the next. */
    private static final String GAP = "(?:[\\s+\"]|\\\\n)++";

    private static final String QUOTES = "[\\\\\"`\\[\\]]*+";
    private static final String NAME = GAP + QUOTES + "(?:[\\w${}]++" + QUOTES + "\\." + QUOTES + ")?([a-z_]\\w*+)";

    private static final Pattern NAMED = Pattern.compile(
            "(?i)(?=[cdimrtuw])\\b(?:(?:(?:create|drop)\\s++(?:\\w++\\s++)?table(?:\\s++if(?:\\s++not)?\\s++exists)?|rename\\s++to|delete\\s++from"
                    // An entity's quoted name is used as it is written.
                    + "|table\\(name\\s*+=\\s*+(?=\"[`\\\\])"
                    + "|(?:insert|ignore|merge|replace)\\s++into|truncate\\s++table|(?:withTableName\\(|table\\(|table(?:_name)?\\s*+=\\s*+)(?=\"))"
                    + NAME
                    + "|update" + NAME + QUOTES + GAP + "(?:\\w++" + GAP + "){0,2}(?:set|<set|<trim|join)\\b)");

    /** The constants of jOOQ's generated classes, which are often not among the sources. */
    private static final Pattern GENERATED = Pattern.compile("ables\\.(?:[A-Z]\\w*+\\.)??([A-Z][A-Z\\d_]++)\\b");

    private AllTables() {}

    public static Declarations in(Build build, Program program) {
        Set<String> names = new TreeSet<>();
        build.declarations(program)
                .fenced()
                .forEach(table -> names.add(table.name().name()));
        Set<String> dropped = new HashSet<>();
        Set<String> inCode = new HashSet<>();
        Set<String> mapped = program.sources()
                .mappedTables()
                .map(TableName::name)
                .filter(name -> name.contains("_"))
                .map(name -> name.replace("_", ""))
                .collect(Collectors.toSet());
        for (LoadedModule module : build.inGroup(program.tableGroup())) {
            MigrationStep.textsOf(module.inputs().histories())
                    .flatMap(each -> found(each.text().text()))
                    .forEach(found -> {
                        names.add(name(found));
                        if (isDrop(found)) {
                            dropped.add(name(found));
                        } else {
                            dropped.remove(name(found));
                        }
                    });
            module.inputs()
                    .texts()
                    .forEach((path, text) -> found(text)
                            .filter(found -> !isDrop(found) && (path.endsWith(".sql") || !namesEntity(found, mapped)))
                            .map(AllTables::name)
                            .forEach((path.endsWith(".sql") ? names : inCode)::add));
        }
        // A table that the code still writes may be created in another way.
        names.removeAll(dropped);
        names.addAll(inCode);
        // Of an entity's possible names, take the one in the SQL, or else the one in snake case.
        Set<String> known =
                names.stream().map(name -> name.replace("_", "")).collect(Collectors.toCollection(HashSet::new));
        program.sources()
                .mappedTables()
                .map(TableName::name)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .filter(name -> known.add(name.replace("_", "")))
                .forEach(names::add);
        // Without any table, the check would not read the code, and find no job.
        names.add(LeaseTable.DEFAULT_NAME);
        return new Declarations(
                names.stream()
                        .map(name -> new FencedTable(
                                TableName.of(name),
                                "",
                                FencedTable.Comparison.STRICT,
                                Optional.empty(),
                                Optional.empty(),
                                FencedTable.Fence.TRANSACTION))
                        .toList(),
                List.of());
    }

    private static Stream<MatchResult> found(String text) {
        return Stream.concat(
                NAMED.matcher(text).results(),
                text.contains("org.jooq") ? GENERATED.matcher(text).results() : Stream.empty());
    }

    private static String name(MatchResult found) {
        return written(found).toLowerCase(Locale.ROOT);
    }

    private static String written(MatchResult found) {
        return found.group(found.start(1) < 0 ? 2 : 1);
    }

    /** In JPQL, {@code UPDATE LabelJob} names an entity, whose table is {@code label_job}. */
    private static boolean namesEntity(MatchResult found, Set<String> mapped) {
        return mapped.contains(name(found))
                && written(found).matches("[A-Z].*[a-z].*")
                && found.group().matches("(?is)(?:update|delete|insert).*");
    }

    private static boolean isDrop(MatchResult found) {
        return found.group().regionMatches(true, 0, "drop", 0, "drop".length());
    }
}
