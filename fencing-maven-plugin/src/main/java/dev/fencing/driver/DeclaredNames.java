package dev.fencing.driver;

import dev.fencing.input.Inputs;
import dev.fencing.input.file.Step;
import dev.fencing.input.names.RealNames;
import dev.fencing.table.DeclarationException;
import dev.fencing.table.Declarations;
import dev.fencing.table.Naming;
import dev.fencing.table.TableName;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Gives the tables that entities declare the names that Hibernate gives them. */
final class DeclaredNames {

    private static final Pattern BOOT = Pattern.compile("spring-boot-\\d.*\\.jar");
    private static final Pattern HIBERNATE_7 = Pattern.compile("hibernate-core-(?:[7-9]|\\d\\d)\\..*\\.jar");

    private static final Pattern OWN_STRATEGY = Pattern.compile(
            "\\b(?:extends|implements)\\s++[\\w.]{0,80}(?:PhysicalNamingStrategy|CamelCaseToUnderscoresNamingStrategy)");

    private final CheckConfig config;
    private final Inputs inputs;

    DeclaredNames(CheckConfig config, Inputs inputs) {
        this.config = config;
        this.inputs = inputs;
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
        boolean boot = hasLibrary(BOOT)
                || inputs.sources().stream().anyMatch(file -> file.text().contains("org.springframework.boot."));
        try {
            return inputs.names().naming(boot, hasLibrary(HIBERNATE_7)).apply(declarations, created(candidates));
        } catch (DeclarationException wrong) {
            throw new ConfigurationException(String.valueOf(wrong.getMessage()));
        }
    }

    /** Warns about the tables whose name depends on the project's own naming strategy, and that no SQL confirms. */
    List<String> warnings(Declarations declarations) {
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
        RealNames real = new RealNames(inputs.names(), Declarations.none());
        return Stream.<List<List<Step>>>of(inputs.histories(), RealNames.asHistories(inputs.scripts()))
                .map(histories -> real.created(names, histories))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(Set.of());
    }

    private boolean hasLibrary(Pattern jar) {
        return config.declaring().others().stream()
                .anyMatch(
                        path -> jar.matcher(String.valueOf(path.getFileName())).matches());
    }
}
