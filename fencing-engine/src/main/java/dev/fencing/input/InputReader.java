package dev.fencing.input;

import dev.fencing.input.config.ConfigSources;
import dev.fencing.input.config.InitScripts;
import dev.fencing.input.config.Setting;
import dev.fencing.input.config.Settings;
import dev.fencing.input.config.SqlInSettings;
import dev.fencing.input.file.FileTree;
import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Location;
import dev.fencing.input.file.MappingIncludes;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.file.Project;
import dev.fencing.input.file.ReportPath;
import dev.fencing.input.file.ResourceDirectory;
import dev.fencing.input.flyway.FlywayReader;
import dev.fencing.input.format.DialectChoice;
import dev.fencing.input.format.StatementText;
import dev.fencing.input.format.TextFile;
import dev.fencing.input.liquibase.FormattedSql;
import dev.fencing.input.liquibase.LiquibaseHistories;
import dev.fencing.input.mybatis.MapperFiles;
import dev.fencing.input.mybatis.MapperStatement;
import dev.fencing.input.mybatis.MapperTemplates;
import dev.fencing.input.names.NameSettings;
import dev.fencing.input.orm.MappedClasses;
import dev.fencing.input.orm.MappingFiles;
import dev.fencing.input.script.CodeStrings;
import dev.fencing.input.script.ScriptIncludes;
import dev.fencing.input.script.ShellStatements;
import dev.fencing.input.script.ValueFiles;
import dev.fencing.java.values.strings.BootValues;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.tables.MappedClass;
import dev.fencing.sqlrules.check.UnreadPart;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the files of a project and passes each to the reader for its format. A file that no reader handles is recorded
 * as excluded (it runs no SQL) or as unread (it may run SQL that was not analysed).
 */
public final class InputReader {

    /**
     * How a file was found, from least to most explicit: by the default search, in a folder that the user or a
     * migration tool's configuration names, or by its own name.
     */
    private enum Origin {
        DISCOVERED,
        IN_NAMED_FOLDER,
        NAMED
    }

    private final InputLedger ledger;
    private final DialectChoice dialects;
    private final Map<Path, Origin> found = new TreeMap<>(FileTree.ORDER);
    private final Map<FileKind, List<TextFile>> files = new EnumMap<>(FileKind.class);
    private final List<Path> unsupported = new ArrayList<>();

    /** The paths of the files whose SQL is known to be executed, such as migrations and MyBatis mappers. */
    private final Set<String> executed = new HashSet<>();

    /** The configured baseline, which may have any name. */
    private final List<Path> baselines;

    public InputReader(InputLedger ledger, DialectChoice dialects, List<Path> baselines) {
        this.baselines = baselines;
        this.ledger = ledger;
        this.dialects = dialects;
    }

    /**
     * Reads the given files and folders, the project's resources, and the files that its configuration refers to. A
     * file that cannot be read is listed in {@link Inputs#unread()} and causes no exception.
     *
     * @param root the folder that reported paths are relative to
     * @param encoding the encoding of files that declare none
     */
    public static Inputs read(
            List<Location> locations, Project project, Path root, Charset encoding, DialectChoice dialects) {
        return new InputReader(new InputLedger(root, encoding, project), dialects, List.of()).read(locations, true);
    }

    /**
     * The same, once for each reader.
     *
     * @param expandsMappers false if the result only serves to tell whether a file has changed
     */
    public Inputs read(List<Location> locations, boolean expandsMappers) {
        discover(locations);
        ConfigSources.Result sources = ConfigSources.read(found.keySet(), ledger);
        List<Map<String, Setting>> config = sources.configurations();
        FlywayReader flyway = new FlywayReader(config, ledger, dialects);
        flyway.configuredFiles().forEach(file -> add(file, Origin.IN_NAMED_FOLDER));
        InitScripts init = new InitScripts(config, ledger);
        init.named().forEach(file -> add(file, Origin.NAMED));
        found.forEach((file, origin) -> classify(file, origin, flyway));

        LiquibaseHistories.Result liquibase =
                new LiquibaseHistories(config, ledger, dialects).read(of(FileKind.CHANGELOG), of(FileKind.JAVA));
        files.values()
                .forEach(list -> list.removeIf(file -> liquibase.included().contains(file.path())));
        files.values().forEach(list -> list.forEach(ledger::analysed));
        List<TextFile> sqlAndJava = Stream.concat(of(FileKind.SQL).stream(), of(FileKind.JAVA).stream())
                .toList();
        List<List<MigrationStep>> histories = new ArrayList<>(flyway.histories(sqlAndJava));
        MigrationTools tools = new MigrationTools(
                flyway.layout(sqlAndJava, List.copyOf(histories)),
                liquibase.roots(),
                runtimeSetting("leaseTable", config),
                runtimeSetting("sharedCounter", config),
                runtimeSetting("createLeaseTable", config)
                        .filter(setting -> !BootValues.isFalse(setting.withDefaults()))
                        .isPresent(),
                init.named().stream().map(ledger::path).toList());
        histories.addAll(liquibase.histories());
        List<SqlSource> scripts = scripts(histories, flyway, init);

        List<MapperStatement> statements = new ArrayList<>(
                expandsMappers ? MapperFiles.statements(of(FileKind.MAPPER), ledger, dialects) : List.of());
        List<SqlSource> entityWrites = new ArrayList<>();
        List<MappedClass> mapped = new ArrayList<>();
        for (TextFile file : of(FileKind.MAPPING)) {
            ledger.xml(file, MappingIncludes.expand(file, ledger)).ifPresent(root -> {
                statements.addAll(MappingFiles.statements(file, root, dialects));
                entityWrites.addAll(MappingFiles.entityWrites(file, root, dialects));
                mapped.addAll(MappedClasses.in(file, root));
            });
        }
        List<SqlSource> lookedUp = new ArrayList<>();
        of(FileKind.VALUES).forEach(file -> lookedUp.addAll(ValueFiles.statements(file, ledger, dialects)));
        for (TextFile file : of(FileKind.JVM_CODE)) {
            lookedUp.addAll(CodeStrings.statements(file, false, dialects));
            UnsupportedFiles.recordCode(file, ledger);
        }
        unsupported.stream()
                .filter(file -> (!ledger.isAnalysed(ledger.path(file)) || hasSqlBesideSettings(file))
                        && !liquibase.included().contains(ledger.path(file)))
                .forEach(file -> UnsupportedFiles.record(
                        file,
                        found.get(file) != Origin.DISCOVERED,
                        found.get(file) == Origin.NAMED
                                || flyway.isNamedAsMigration(String.valueOf(file.getFileName())),
                        ledger));
        Set<String> corrupt = ledger.unreadParts().stream()
                .filter(part -> part.kind() != UnreadPart.Kind.EXECUTED)
                .map(UnreadPart::path)
                .collect(Collectors.toSet());
        checkForDamage(corrupt, Stream.concat(scripts.stream(), lookedUp.stream()));

        List<String> mappers = Stream.concat(of(FileKind.MAPPER).stream(), of(FileKind.MAPPING).stream())
                .filter(file -> !corrupt.contains(file.path()))
                .map(TextFile::path)
                .toList();
        return new Inputs(
                histories,
                withHiddenSettings(scripts),
                statements,
                entityWrites,
                withHiddenSettings(lookedUp),
                mapped,
                mappers,
                of(FileKind.JAVA),
                ledger.analysedFiles().stream().map(TextFile::path).toList(),
                ledger.exclusions(),
                ledger.unreadParts(),
                ledger.texts(),
                ledger.settingsFiles(),
                tools,
                NameSettings.of(sources, ledger));
    }

    private void discover(List<Location> locations) {
        for (Location location : locations) {
            Origin origin = !location.named()
                    ? Origin.DISCOVERED
                    : Files.isDirectory(location.path()) ? Origin.IN_NAMED_FOLDER : Origin.NAMED;
            FileTree.of(location, ledger).forEach(file -> add(file, origin));
        }
        for (ResourceDirectory directory : ledger.project().resources()) {
            if (!Files.isDirectory(directory.path())) {
                continue;
            }
            for (Path file : FileTree.of(new Location(directory.path(), false), ledger)) {
                if (directory.contains(file)) {
                    add(file, Origin.DISCOVERED);
                } else {
                    ledger.exclude(ledger.path(file), "not selected by the resource includes and excludes");
                }
            }
        }
    }

    private void add(Path file, Origin origin) {
        if (file.endsWith("fencing-baseline.json") || baselines.stream().anyMatch(each -> isSame(each, file))) {
            ledger.exclude(ledger.path(file), "a baseline, which only quotes statements");
            return;
        }
        found.merge(file, origin, (one, other) -> one.compareTo(other) > 0 ? one : other);
    }

    /** Either path may lead through a link. */
    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException missing) {
            return false;
        }
    }

    /** Only the settings of an application's TOML file are read, and not the SQL in its other values. */
    private boolean hasSqlBesideSettings(Path file) {
        return String.valueOf(file.getFileName()).matches("application.*\\.toml")
                && ledger.load(file)
                        .filter(text -> StatementText.mayWrite(text.text()))
                        .isPresent();
    }

    private static Optional<Setting> runtimeSetting(String name, List<Map<String, Setting>> config) {
        return Settings.of("fencing.runtime", config).stream()
                .flatMap(settings -> settings.option(name).stream())
                .findFirst();
    }

    private void classify(Path path, Origin origin, FlywayReader flyway) {
        boolean isMigration = flyway.isSql(String.valueOf(path.getFileName()));
        boolean namedAsSql = origin == Origin.NAMED && !UnsupportedFiles.isScript(path);
        if (!namedAsSql && !isMigration && !FileKind.isSupported(path)) {
            unsupported.add(path);
            return;
        }
        ledger.load(path).ifPresent(file -> {
            FileKind kind = FileKind.of(file);
            if (kind == FileKind.MAPPER && MapperTemplates.isOne(file)) {
                MapperTemplates.record(file, ledger);
                return;
            }
            // Liquibase's comments mean nothing to Flyway. If a changelog includes the file, it is read there.
            boolean isFlywayFile = kind == FileKind.CHANGELOG && isMigration && FormattedSql.hasHeader(file.text());
            if (isFlywayFile || (kind == FileKind.OTHER && namedAsSql)) {
                kind = FileKind.SQL;
            }
            if (kind == FileKind.OTHER && DamagedText.isGarbled(file)) {
                ledger.analysedSettings(file);
                ledger.unread(DamagedText.notText(file, UnreadPart.Kind.EXECUTED));
                return;
            }
            if (kind == FileKind.OTHER) {
                ledger.excludeWithoutWrite(file.path());
                ledger.release(file);
                return;
            }
            files.computeIfAbsent(kind, k -> new ArrayList<>()).add(file);
            if (kind == FileKind.CHANGELOG || kind == FileKind.MAPPER || kind == FileKind.MAPPING) {
                executed.add(file.path());
            }
        });
    }

    /**
     * Returns the SQL that is not part of a Flyway or Liquibase migration: plain SQL files, SQL inside other scripts,
     * and the files that commands such as psql's {@code \i} or {@code psql -f} run.
     */
    private List<SqlSource> scripts(List<List<MigrationStep>> histories, FlywayReader flyway, InitScripts init) {
        Deque<SqlSource> pending = new ArrayDeque<>();
        histories.stream()
                .flatMap(List::stream)
                .flatMap(step -> Stream.concat(step.texts().stream(), step.undoing().stream()))
                .filter(source -> !source.path().endsWith(".java"))
                .forEach(pending::add);
        pending.forEach(source -> executed.add(source.path()));
        List<SqlSource> scripts = new ArrayList<>(flyway.initSql());
        Consumer<TextFile> addScript = file -> {
            if (executed.add(file.path())) {
                ledger.analysed(file);
                List<SqlSource> callback = flyway.callback(file);
                List<SqlSource> sources = callback.isEmpty() ? init.sources(file, ledger, dialects) : callback;
                scripts.addAll(sources);
                pending.addAll(sources);
            }
        };
        // These run again and again, even if a migration has also run them once.
        for (Path path : Stream.concat(init.running().stream(), flyway.callbackFiles().stream())
                .distinct()
                .toList()) {
            if (executed.remove(ledger.path(path))) {
                ledger.load(path).ifPresent(addScript);
            }
        }
        of(FileKind.SQL).forEach(addScript);
        ScriptIncludes includes = new ScriptIncludes(ledger);
        for (TextFile file : of(FileKind.SHELL)) {
            scripts.addAll(ShellStatements.ofScript(file, ledger, dialects));
            includes.inShell(file).forEach(path -> ledger.load(path).ifPresent(addScript));
        }
        while (!pending.isEmpty()) {
            SqlSource source = pending.remove();
            ledger.load(ReportPath.resolve(ledger.root(), source.path()))
                    .ifPresent(file -> includes.inSql(file, source.text())
                            .forEach(path -> ledger.load(path).ifPresent(addScript)));
        }
        of(FileKind.DEPLOYMENT).forEach(file -> scripts.addAll(ShellStatements.ofDeployment(file, ledger, dialects)));
        of(FileKind.SCRIPT_CODE).forEach(file -> scripts.addAll(CodeStrings.statements(file, true, dialects)));
        return scripts;
    }

    /**
     * Reports undecodable bytes and merge conflict markers. This must run after all files have been read, because a
     * Liquibase changelog or Flyway's configuration may cause a file to be decoded again in another encoding.
     */
    private void checkForDamage(Set<String> corrupt, Stream<SqlSource> embedded) {
        Map<String, List<SqlSource>> statements = embedded.collect(Collectors.groupingBy(SqlSource::path));
        for (TextFile file : ledger.analysedFiles()) {
            boolean isSql = executed.contains(file.path());
            if (isSql) {
                DamagedText.encoding(file).ifPresent(ledger::unread);
            } else {
                DamagedText.names(file, statements.getOrDefault(file.path(), List.of()))
                        .ifPresent(ledger::unread);
            }
            // Skip files that failed to parse: they are already reported, and conflict markers may be the cause.
            if (!corrupt.contains(file.path()) && !file.extension().equals("java")) {
                DamagedText.conflict(file, isSql ? UnreadPart.Kind.EXECUTED : UnreadPart.Kind.UNKNOWN)
                        .ifPresent(ledger::unread);
            }
        }
    }

    private List<TextFile> of(FileKind kind) {
        return files.getOrDefault(kind, List.of());
    }

    private List<SqlSource> withHiddenSettings(List<SqlSource> sources) {
        return sources.stream()
                .map(each ->
                        ledger.settingsFiles().contains(each.path()) ? SqlInSettings.withHiddenLiterals(each) : each)
                .toList();
    }
}
