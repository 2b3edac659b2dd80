package dev.fencing.driver;

import dev.fencing.driver.FrontEnd.Option;
import dev.fencing.input.Inputs;
import dev.fencing.input.file.Step;
import dev.fencing.input.names.NameSettings;
import dev.fencing.input.names.RealNames;
import dev.fencing.table.DeclarationException;
import dev.fencing.table.Declarations;
import dev.fencing.table.Naming;
import dev.fencing.table.TableName;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives the tables that entities declare the names that Hibernate gives them. */
public final class DeclaredNames {

    private static final Pattern BOOT = Pattern.compile("spring-boot-\\d.*\\.jar");
    private static final Pattern HIBERNATE_7 = Pattern.compile("hibernate-core-(?:[7-9]|\\d\\d)\\..*\\.jar");

    private static final Pattern OWN_STRATEGY = Pattern.compile(
            "\\b(?:extends|implements)\\s++[\\w.]{0,80}(?:PhysicalNamingStrategy|CamelCaseToUnderscoresNamingStrategy)");

    private final List<LoadedModule> modules;
    private final Map<Set<String>, Set<TableName>> created = new HashMap<>();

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

    Declarations of(Declarations declarations) {
        Set<String> candidates = new HashSet<>();
        for (TableName table : declarations.names()) {
            declarations.entity(table).filter(entity -> !entity.isOnly(table)).ifPresent(entity -> {
                candidates.add(table.name());
                candidates.addAll(entity.possible());
            });
        }
        if (candidates.isEmpty()) {
            return declarations;
        }
        try {
            return naming().apply(declarations, created(candidates));
        } catch (DeclarationException wrong) {
            throw new ConfigurationException(String.valueOf(wrong.getMessage()));
        }
    }

    /** The applications of a build may differ. A module without settings runs with those of another. */
    private Naming naming() {
        boolean boot = hasLibrary(BOOT)
                || inputs().flatMap(each -> each.sources().stream())
                        .anyMatch(file -> file.text().contains("org.springframework.boot."));
        boolean hibernate7 = hasLibrary(HIBERNATE_7);
        List<Naming> all = inputs().map(Inputs::names)
                .filter(each -> each.boot() || !each.strategies().isEmpty())
                .sorted(Comparator.comparing(each -> each.strategies().isEmpty()))
                .map(each -> each.naming(boot, hibernate7))
                .toList();
        return all.isEmpty()
                ? NameSettings.NONE.naming(boot, hibernate7)
                : new Naming(
                        all.stream()
                                .flatMap(each -> each.likely().stream())
                                .distinct()
                                .toList(),
                        all.stream().allMatch(Naming::certain));
    }

    /** Warns about the tables whose name depends on a module's own naming strategy, and that no SQL confirms. */
    List<String> warnings(Inputs inputs, Declarations declarations) {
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
                                                .filter(entity -> !entity.declared())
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

    private Set<TableName> created(Set<String> names, Function<Inputs, List<List<Step>>> histories) {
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
