package dev.fencing.input.liquibase;

import dev.fencing.input.config.Setting;
import dev.fencing.input.config.Settings;
import dev.fencing.input.file.IncludedFiles;
import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.format.DialectChoice;
import dev.fencing.input.format.TextFile;
import dev.fencing.java.budget.Worklist;
import dev.fencing.sqlrules.check.UnreadPart;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads Liquibase changelogs into sequences of migrations. A sequence starts at each top-level changelog: one that the
 * configuration names, or that no other changelog includes.
 */
public final class LiquibaseHistories {

    private final InputLedger ledger;
    private final DialectChoice dialects;
    private final List<Settings> configurations;
    private final ChangelogParser parser;
    private final IncludedFiles resolver;
    private final Map<String, TextFile> configured = new LinkedHashMap<>();

    /**
     * The root changelogs with their migrations.
     *
     * @param included the paths of all changelogs and of the files that they refer to, which must not also be checked
     *     as standalone scripts
     */
    public record Result(List<RootChangelog> roots, Set<String> included) {

        public List<List<MigrationStep>> histories() {
            return roots.stream().flatMap(root -> root.histories().stream()).toList();
        }
    }

    public LiquibaseHistories(List<Map<String, Setting>> documents, InputLedger ledger, DialectChoice dialects) {
        this.ledger = ledger;
        this.dialects = dialects;
        this.configurations = Settings.of("liquibase", documents);
        this.parser = new ChangelogParser(ledger);
        IncludedFiles project = new IncludedFiles(ledger, List.of());
        List<Path> searchPath = options("searchPath", "changeLogDirectory", "classpath")
                .flatMap(setting -> setting.items().stream())
                .flatMap(name -> project.configured("file:" + name).stream())
                .filter(Files::isDirectory)
                .distinct()
                .toList();
        this.resolver = new IncludedFiles(ledger, searchPath);
        if (ledger.project().exists()) {
            options("changeLogFile", "changeLog").forEach(setting -> {
                Optional<Path> found =
                        resolver.referenced(setting.origin().file(), setting.withDefaults(), false).stream()
                                .filter(Files::isRegularFile)
                                .findFirst();
                if (found.isEmpty()) {
                    setting.recordMissing("The configured changelog " + setting.value(), ledger);
                }
                found.flatMap(ledger::load).ifPresent(file -> configured.put(file.path(), file));
            });
        }
    }

    private Stream<Setting> options(String... names) {
        return configurations.stream()
                .flatMap(settings -> Stream.of(names).flatMap(name -> settings.option(name).stream()));
    }

    /**
     * Reads the changelogs that the configuration names, and those in {@code discovered}.
     *
     * @param javaSources the Java files in which to look for the classes of {@code customChange} entries
     */
    public Result read(List<TextFile> discovered, List<TextFile> javaSources) {
        Map<String, Root> roots = new LinkedHashMap<>();
        Set<String> included = new HashSet<>();
        for (TextFile file :
                Stream.concat(configured.values().stream(), discovered.stream()).toList()) {
            if (!roots.containsKey(file.path())
                    && (configured.containsKey(file.path()) || !included.contains(file.path()))) {
                Root root = root(file, javaSources);
                root.files().stream()
                        .filter(path -> !configured.containsKey(path))
                        .forEach(roots::remove);
                roots.put(file.path(), root);
                included.addAll(root.files());
            }
        }
        roots.values().forEach(root -> root.unread().forEach(ledger::unread));
        return new Result(
                roots.values().stream().map(Root::changelog).toList(),
                roots.values().stream().flatMap(root -> root.files().stream()).collect(Collectors.toSet()));
    }

    private record Root(RootChangelog changelog, Set<String> files, List<UnreadPart> unread) {}

    private Root root(TextFile file, List<TextFile> javaSources) {
        List<List<MigrationStep>> histories = new ArrayList<>();
        List<List<MigrationStep>> deployed = new ArrayList<>();
        Map<String, Set<String>> unlisted = new LinkedHashMap<>();
        Set<String> files = new HashSet<>();
        List<UnreadPart> unread = new ArrayList<>();
        List<ChangelogWalk> walks = new ArrayList<>();
        for (Settings settings : configurations) {
            Worklist<String> conditions = Worklist.of(List.of(""));
            for (String condition : conditions) {
                DeploymentContext environment = new DeploymentContext(condition);
                ChangelogWalk walk = new ChangelogWalk(file, settings, environment, parser, resolver, ledger);
                ChangeSetReader reader = new ChangeSetReader(environment, resolver, ledger, dialects, javaSources);
                walks.add(walk);
                List<MigrationStep> steps = reader.steps(walk.changeSets());
                OldChangeSets old = new OldChangeSets(
                        walk.changeSets().stream().filter(set -> !set.ignored()).toList(), ledger);
                histories.add(old.fresh(steps));
                old.deployed(steps).ifPresent(deployed::add);
                old.unlisted()
                        .forEach((path, ids) -> unlisted.computeIfAbsent(path, any -> new TreeSet<>())
                                .addAll(ids));
                files.addAll(walk.changelogs());
                files.addAll(reader.files());
                unread.addAll(walk.unread());
                unread.addAll(reader.unread());
                environment.conditions().forEach(conditions::add);
            }
        }
        histories.addAll(deployed);
        return new Root(
                walks.get(0)
                        .describe(
                                file, configured.containsKey(file.path()), MigrationStep.distinct(histories), unlisted),
                files,
                unread);
    }
}
