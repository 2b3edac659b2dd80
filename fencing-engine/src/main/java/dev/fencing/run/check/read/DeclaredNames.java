package dev.fencing.run.check.read;

import dev.fencing.input.Inputs;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.names.RealNames;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.FrontEnd;
import dev.fencing.run.config.FrontEnd.Option;
import dev.fencing.run.config.Misspellings;
import dev.fencing.sql.tables.DeclarationException;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.EntityName;
import dev.fencing.sql.tables.Naming;
import dev.fencing.sql.tables.TableName;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives the tables that entities declare the names that Hibernate gives them. */
public final class DeclaredNames {

    private static final Pattern BOOT = Pattern.compile("spring-boot-\\d.*\\.jar");
    private static final Pattern HIBERNATE_7 = Pattern.compile("hibernate-core-(?:[7-9]|\\d\\d)\\..*\\.jar");

    private static final Pattern OWN_STRATEGY = Pattern.compile(
            "\\b(?:extends|implements)\\s++[\\w.]{0,80}(?:PhysicalNamingStrategy|CamelCaseToUnderscoresNamingStrategy)");

    private static final Pattern WORD = Pattern.compile("\\w++");

    private final List<LoadedModule> modules;
    private final Map<Set<String>, Set<TableName>> created = new HashMap<>();
    private final Map<String, Boolean> required = new HashMap<>();
    private @Nullable Set<String> words;

    /** @param modules all modules that use one database; any of them may hold its schema or its settings */
    DeclaredNames(List<LoadedModule> modules) {
        this.modules = modules;
    }

    /** Returns the error for a run without tables, with no full stop. */
    public static String nothingDeclared(FrontEnd frontEnd) {
        return "No table is declared, so there is nothing to protect. To see which tables your jobs write, run "
                + frontEnd.choose("mvn fencing:survey", "gradle fencingSurvey", "'survey'")
                + ". Then declare one with @FencedTable"
                + frontEnd.choose(", in <tables>,", "", "") + " or with " + frontEnd.argument(Option.TABLES)
                + "=inventory:-:TRANSACTION, or =inventory:writer_epoch for a table with an epoch column";
    }

    /** Returns the sorted names of the declared tables. */
    public static List<String> sorted(Declarations declarations) {
        return declarations.names().stream()
                .map(TableName::toString)
                .distinct()
                .sorted()
                .toList();
    }

    public Declarations of(Declarations declarations) {
        Set<String> candidates = new HashSet<>();
        Naming anyStrategy = new Naming(List.of(), false, prefixes());
        for (TableName table : declarations.names()) {
            declarations.entity(table).ifPresent(entity -> {
                List<String> names = anyStrategy.candidates(table, entity);
                if (names.size() > 1 || entity.schema().isPresent() || entity.kind() == EntityName.Kind.ABSTRACT) {
                    candidates.addAll(names);
                }
            });
        }
        if (candidates.isEmpty()) {
            return declarations;
        }
        try {
            Naming naming = naming();
            return withoutAbstract(
                    new Naming(naming.likely(), naming.certain(), prefixes()).apply(declarations, created(candidates)));
        } catch (DeclarationException wrong) {
            throw new ConfigurationException(String.valueOf(wrong.getMessage()));
        }
    }

    /**
     * Leaves out the tables that only a superclass of entities names, if the build's SQL shows that they do not exist.
     */
    private Declarations withoutAbstract(Declarations all) {
        Predicate<TableName> isMissing =
                table -> isAbstract(all, table) && !words().isEmpty() && !isCreated(table.name());
        return all.without(new Declarations(
                all.fenced().stream()
                        .filter(table -> isMissing.test(table.name()))
                        .toList(),
                all.claims().stream()
                        .filter(table -> isMissing.test(table.name()))
                        .toList()));
    }

    private static boolean isAbstract(Declarations declarations, TableName table) {
        return declarations
                .entity(table)
                .filter(entity -> entity.kind() == EntityName.Kind.ABSTRACT)
                .isPresent();
    }

    /** Returns the table prefixes of MyBatis-Plus that any of the modules configures. */
    List<String> prefixes() {
        return inputs().flatMap(each -> each.names().prefixes().stream())
                .distinct()
                .toList();
    }

    /** Whether the build's SQL creates a table of this lower-case name. */
    boolean isCreated(String table) {
        return (!table.matches("\\w++") || words().contains(table))
                && !created(Set.of(table)).isEmpty();
    }

    /** The same, or the migrations show that the table existed before them. */
    boolean isInSchema(String table) {
        return isCreated(table)
                || (words().contains(table)
                        && required.computeIfAbsent(
                                table, key -> inputs().anyMatch(each -> RealNames.isRequired(key, each.histories()))));
    }

    /** Returns the words of the build's SQL, so that the migrations are replayed only for a name that they contain. */
    private Set<String> words() {
        if (words == null) {
            words = inputs().flatMap(Inputs::sql)
                    .flatMap(sql -> WORD.matcher(sql.text().text()).results())
                    .map(word -> word.group().toLowerCase(Locale.ROOT))
                    .collect(Collectors.toSet());
        }
        return words;
    }

    /**
     * Whether a declared table is known to exist: the build's SQL creates it, or a class is mapped to it and that SQL
     * creates no table that may be the same with a prefix or suffix. The table of an abstract class need not exist.
     */
    public boolean exists(Declarations declarations, TableName table, Supplier<Set<String>> mapped) {
        return isAbstract(declarations, table)
                || Stream.concat(Stream.of(table.name()), declarations.aliases(table).stream())
                        .anyMatch(name -> isCreated(name)
                                || (mapped.get().contains(name)
                                        && words().stream().noneMatch(word -> word.contains(name) && isCreated(word))));
    }

    /**
     * Returns the fix for a declared table that no migration creates and no input names. That shows a mistake only if
     * the whole build is read, and its migrations create other tables.
     */
    Optional<String> repairIfAbsent(TableName table) {
        if (!modules.stream().allMatch(LoadedModule::isOfWholeBuild) || isNamed(table)) {
            return Optional.empty();
        }
        Set<String> others = created(words()).stream()
                .map(other -> other.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.toCollection(TreeSet::new));
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of(Misspellings.nearest(table.name(), others)
                        .map(near -> "Correct its name. The closest one in the migrations is " + near + ".")
                        .orElse("Correct its name, or add the migration that creates it."));
    }

    /** Only a name that is a plain word can be searched for. */
    private boolean isNamed(TableName table) {
        return !WORD.matcher(table.name()).matches()
                || inputs().flatMap(Inputs::sql)
                        .anyMatch(sql -> TableMentions.isInSql(table, sql.text().text()))
                || isCreated(table.name())
                || inputs().flatMap(each -> each.texts().values().stream())
                        .anyMatch(text -> TableMentions.isInText(table, text));
    }

    /** The applications of a build may differ. A module without settings runs with those of another. */
    private Naming naming() {
        boolean boot =
                hasLibrary(BOOT) || modules.stream().anyMatch(each -> each.mentions("org.springframework.boot."));
        boolean hibernate7 = hasLibrary(HIBERNATE_7);
        List<Naming> all = inputs().map(Inputs::names)
                .filter(each -> each.boot() || !each.strategies().isEmpty())
                .sorted(Comparator.comparing(each -> each.strategies().isEmpty()))
                .map(each -> each.naming(boot, hibernate7))
                .toList();
        return all.isEmpty()
                ? Naming.of(List.of(), boot, hibernate7)
                : new Naming(
                        all.stream()
                                .flatMap(each -> each.likely().stream())
                                .distinct()
                                .toList(),
                        all.stream().allMatch(Naming::certain));
    }

    /** Warns about the tables whose name depends on a module's own naming strategy, and that no SQL confirms. */
    public List<String> warnings(Inputs inputs, Declarations declarations) {
        Stream<String> inCode = inputs.sources().stream()
                .filter(file -> file.text().contains("NamingStrategy")
                        && OWN_STRATEGY.matcher(file.text()).find())
                .map(file -> "in " + file.path());
        return Stream.concat(inputs.names().strategies().stream().filter(strategy -> !Naming.isKnown(strategy)), inCode)
                .limit(1)
                .flatMap(
                        strategy -> declarations.names().stream()
                                .filter(table -> declarations
                                                .entity(table)
                                                .filter(entity ->
                                                        !entity.declared() && entity.kind() == EntityName.Kind.JPA)
                                                .isPresent()
                                        && created(Set.of(table.name())).isEmpty())
                                .map(
                                        table -> "The naming strategy " + strategy + " may give the table " + table
                                                + " another name, under which SQL is not checked: give the real name in the table's annotation."))
                .toList();
    }

    /** Scripts count only where the migrations create none of the names, because a script may be an old dump. */
    private Set<TableName> created(Set<String> names) {
        return created.computeIfAbsent(names, key -> {
            Set<TableName> migrated = created(names, Inputs::histories);
            return migrated.isEmpty() ? created(names, each -> RealNames.asHistories(each.scripts())) : migrated;
        });
    }

    private Set<TableName> created(Set<String> names, Function<Inputs, List<List<MigrationStep>>> histories) {
        return inputs().flatMap(each ->
                        new RealNames(each.names(), Declarations.none()).created(names, histories.apply(each)).stream())
                .collect(Collectors.toSet());
    }

    private Stream<Inputs> inputs() {
        return modules.stream().map(LoadedModule::inputs);
    }

    private boolean hasLibrary(Pattern jar) {
        return modules.stream()
                .flatMap(each -> each.config().declaring().others().stream())
                .anyMatch(
                        path -> jar.matcher(String.valueOf(path.getFileName())).matches());
    }
}
