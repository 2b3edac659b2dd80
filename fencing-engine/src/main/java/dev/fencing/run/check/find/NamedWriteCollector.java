package dev.fencing.run.check.find;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Indirection;
import dev.fencing.finding.NamedWrite;
import dev.fencing.finding.NamedWrite.Kind;
import dev.fencing.finding.NamedWrite.Name;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.input.Inputs;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.schema.SchemaChange;
import dev.fencing.sql.schema.StoredDefinition;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.check.JobStatements;
import dev.fencing.sqlrules.parse.ParsedScript;
import dev.fencing.sqlrules.result.ResultFilters;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Names the writes in routines, mappers, properties and scripts, so that they are reported where Java code runs them.
 */
final class NamedWriteCollector {

    private static final Set<String> ROW_WRITES = Set.of("INSERT", "UPDATE", "DELETE", "MERGE", "UPSERT", "REPLACE");
    private static final Pattern COMMIT = Pattern.compile("(?i)(?<!\\bON )\\bCOMMIT\\b");
    private static final Pattern XML_KEY = Pattern.compile("\\s(?:name|key|id)=\"([^\"]++)\"");
    private static final Pattern KEY = Pattern.compile("(?m)^( *+)([\\w.-]++) *+[:=]");

    /** A longer file is a dump, whose text is not kept in memory. Its writes are reported where they are. */
    private static final int LONGEST = 256_000;

    private final List<LoadedModule> modules;
    private final List<NamedWrite> all = new ArrayList<>();
    private final IdentityHashMap<SqlSource, ParsedScript> parsed = new IdentityHashMap<>();
    private final Map<String, Set<Name>> callers = new HashMap<>();

    /**
     * The routines that also run without Java code: in a migration, a script, a trigger or the database's scheduler.
     */
    private final Set<Name> runInDatabase = new HashSet<>();

    NamedWriteCollector(
            Map<LoadedModule, List<CheckResult>> results, Declarations declarations, Set<String> mapperMethods) {
        this.modules = List.copyOf(results.keySet());
        results.forEach((module, found) -> found.forEach(result -> {
            Map<String, Finding> findings = new HashMap<>();
            result.findings().stream()
                    .filter(each -> each.rule() == Rule.UnfencedWrite
                            || each.evidence()
                                    .indirection()
                                    .filter(Indirection.IndirectWrite.class::isInstance)
                                    .isPresent())
                    .forEach(each -> findings.put(
                            key(each.path(), each.start(), each.table().orElse("")), each));
            for (WriteSite site : result.sites()) {
                Finding finding = findings.get(key(site.path(), site.start(), site.table()));
                boolean allowed = site.status() == WriteSite.Status.ALLOWED;
                String text = module.inputs().texts().get(site.path());
                if ((finding != null || allowed)
                        && text != null
                        && text.length() <= LONGEST
                        && isFencedByJob(site, declarations)) {
                    Set<Name> names = names(module.inputs(), site, text);
                    // A mapper's own methods are followed already.
                    if (names.size() > 1 || names.stream().anyMatch(each -> !mapperMethods.contains(each.text()))) {
                        all.add(new NamedWrite(
                                names,
                                finding != null ? finding : JobStatements.standingFor(site),
                                text,
                                allowed || module.overrides().excludedPaths().contains(site.path())));
                    }
                }
            }
        }));
    }

    List<NamedWrite> all() {
        return all;
    }

    /** Removes the findings and writes that are reported at their callers instead. */
    CheckResult without(Set<Finding> followed, CheckResult result) {
        Set<Finding> gone = all.stream()
                .filter(each -> !each.allowed() && Collections.disjoint(each.names(), runInDatabase))
                .map(NamedWrite::finding)
                .filter(followed::contains)
                .collect(Collectors.toSet());
        Set<String> places = gone.stream()
                .map(each -> key(each.path(), each.start(), each.table().orElse("")))
                .collect(Collectors.toSet());
        return gone.isEmpty()
                ? result
                : ResultFilters.filter(
                        result,
                        each -> !gone.contains(each),
                        each -> !places.contains(key(each.path(), each.start(), each.table())));
    }

    private static String key(String path, int start, String table) {
        return path + ":" + start + ":" + table;
    }

    private static boolean isFencedByJob(WriteSite site, Declarations declarations) {
        return ROW_WRITES.contains(site.kind())
                && TableName.parse(site.table())
                        .flatMap(declarations::fenced)
                        .filter(table ->
                                !table.hasEpochColumn() && table.repository().isEmpty())
                        .isPresent();
    }

    private Set<Name> names(Inputs inputs, WriteSite site, String text) {
        List<ParsedScript.Step> around = inputs.sql()
                .filter(each -> each.path().equals(site.path()))
                .flatMap(each -> parse(each).schemaSteps().stream())
                .filter(each -> ParsedScript.start(each.statement().tokens()) <= site.start()
                        && site.start() < ParsedScript.end(each.statement().tokens()))
                .toList();
        if (!around.isEmpty()) {
            return around.stream()
                    .flatMap(NamedWriteCollector::routines)
                    .flatMap(each -> callers.computeIfAbsent(each, this::withCallers).stream())
                    .collect(Collectors.toSet());
        } else if (inputs.scripts().stream().anyMatch(each -> each.path().equals(site.path()))) {
            return Set.of(new Name(Kind.SCRIPT, site.path()));
        } else if (Stream.concat(inputs.lookedUp().stream(), inputs.entityWrites().stream())
                .anyMatch(each -> each.path().equals(site.path()))) {
            return property(text, site)
                    .map(key -> Set.of(new Name(Kind.PROPERTY, key)))
                    .orElse(Set.of());
        }
        return inputs.statements().stream()
                .filter(each -> each.path().equals(site.path())
                        && !each.runByHibernate()
                        && each.variants().stream()
                                .map(SqlSource::text)
                                .anyMatch(sql -> IntStream.range(0, sql.length())
                                        .anyMatch(i -> sql.sourceOffset(i) == site.start())))
                .map(each -> new Name(Kind.MAPPER_STATEMENT, each.method()))
                .collect(Collectors.toSet());
    }

    /** Returns the names of a routine, and of the routines and mapper statements that call it. */
    private Set<Name> withCallers(String routine) {
        Set<Name> names = new HashSet<>(Set.of(new Name(Kind.ROUTINE, routine)));
        for (Deque<Name> pending = new ArrayDeque<>(names); !pending.isEmpty(); ) {
            Name callee = pending.pop();
            Pattern word = Pattern.compile("(?i)\\b" + Pattern.quote(callee.text()) + "\\b");
            Predicate<SqlSource> mentions =
                    source -> word.matcher(source.text().text()).find();
            for (Inputs inputs : modules.stream().map(LoadedModule::inputs).toList()) {
                inputs.statements().stream()
                        .filter(each -> each.variants().stream().anyMatch(mentions))
                        .forEach(each -> names.add(new Name(Kind.MAPPER_STATEMENT, each.method())));
                inputs.sql()
                        .filter(mentions)
                        .forEach(source -> parse(source).forEachStep(step -> {
                            Tokens tokens = step.statement().tokens();
                            if (!tokens.isAny(0, "DROP", "GRANT", "REVOKE", "COMMENT", "ALTER")
                                    && word.matcher(tokens.asWritten()).find()) {
                                routines(step)
                                        .map(each -> new Name(Kind.ROUTINE, each))
                                        .filter(names::add)
                                        .forEach(pending::add);
                                // A routine that commits does so without the job's check of its lease.
                                if (routines(step).findAny().isEmpty()
                                        || COMMIT.matcher(tokens.asWritten()).find()) {
                                    runInDatabase.add(callee);
                                }
                            }
                        }));
            }
        }
        return names;
    }

    private static Stream<String> routines(ParsedScript.Step step) {
        return step.defines().stream()
                .map(SchemaChange.Define::definition)
                .filter(each -> each.kind() == StoredDefinition.Kind.ROUTINE
                        && step.statement().tokens().is(0, "CREATE"))
                .map(each -> each.name().name());
    }

    /** Returns the key before a value. In YAML, it is joined to the keys with less indentation above it. */
    private static Optional<String> property(String text, WriteSite site) {
        if (site.path().endsWith(".xml")) {
            return XML_KEY.matcher(text)
                    .region(0, site.start())
                    .results()
                    .map(each -> each.group(1))
                    .reduce((earlier, later) -> later);
        }
        NavigableMap<Integer, String> keys = new TreeMap<>();
        KEY.matcher(text).region(0, site.start()).results().forEach(each -> {
            int depth = site.path().endsWith(".properties") ? 0 : each.group(1).length();
            keys.tailMap(depth).clear();
            keys.put(depth, each.group(2));
        });
        return Optional.of(String.join(".", keys.values())).filter(key -> !key.isEmpty());
    }

    private ParsedScript parse(SqlSource source) {
        return parsed.computeIfAbsent(source, key -> ParsedScript.of(source, 0));
    }
}
