package dev.fencing.input.names;

import dev.fencing.input.config.ConfigSources;
import dev.fencing.input.config.Setting;
import dev.fencing.input.file.InputLedger;
import dev.fencing.java.values.strings.BootValues;
import dev.fencing.sql.tables.Identifier;
import dev.fencing.sql.tables.Naming;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings that decide the real names of tables. A schema is empty if it is not set, if it is only known at run
 * time, or if profiles disagree on it.
 *
 * @param strategies the class names of the configured physical naming strategies
 * @param inEveryProfile whether a strategy is set outside the files of single profiles
 * @param boot whether there are settings of Spring Boot
 * @param disablesOpenInView whether {@code spring.jpa.open-in-view} is off in every profile
 * @param primaryPools the names that dynamic-datasource is given for its primary pool, if it has any settings
 * @param xmlPools the names of the pools in Spring's XML files
 * @param prefixes the table prefixes of MyBatis-Plus in lower case; one is empty if some profile has none
 * @param quoted whether Hibernate quotes all names
 * @param hibernateSchema Hibernate's {@code default_schema}
 * @param flywaySchema the schema of unqualified names in Flyway's migrations
 * @param liquibaseSchema the schema of unqualified names in Liquibase's changes
 * @param applicationSchema the current schema of the application's connections
 * @param unreadable the configuration files that cannot be parsed, each as {@code path:line}
 * @param originals the text of each file by its path, before placeholders were replaced
 */
public record NameSettings(
        List<String> strategies,
        boolean inEveryProfile,
        boolean boot,
        boolean disablesOpenInView,
        Optional<List<String>> primaryPools,
        List<String> xmlPools,
        List<String> prefixes,
        boolean quoted,
        Optional<String> hibernateSchema,
        Optional<String> flywaySchema,
        Optional<String> liquibaseSchema,
        Optional<String> applicationSchema,
        List<String> unreadable,
        List<String> warnings,
        Map<String, String> originals) {

    /** Hibernate's settings in {@code persistence.xml}, {@code hibernate.cfg.xml} and {@code hibernate.properties}. */
    private static final Pattern HIBERNATE = Pattern.compile(
            "<!--.*?-->|(?m:^[#!][^\\n]*+)"
                    + "|(physical_naming_strategy|default_schema|globally_quoted_identifiers)"
                    + "(?:\"\\s++value=\"|\"\\s*+>\\s*+|[ \\t]*+[=:][ \\t]*+)([^\"<\\s]++)",
            Pattern.DOTALL);

    /** What precedes a migration tool's options for the main data source. */
    private static final String TOOL = "(?:spring\\.|quarkus\\.)?%s\\.(?:command\\.|datasources\\.default\\.)?";

    private static final String DYNAMIC = "spring\\.datasource\\.dynamic\\.";

    private static final Pattern CURRENT_SCHEMA = Pattern.compile("(?i)[?&;](?:current)?schema=([^&;,]++)");

    public static NameSettings of(ConfigSources.Result config, InputLedger ledger) {
        List<Value> values = new ArrayList<>(hibernateFiles(ledger));
        for (Map<String, Setting> document : config.documents()) {
            boolean activated = document.keySet().stream().anyMatch(BootValues::activatesDocument);
            document.forEach((key, setting) -> values.add(new Value(
                    BootValues.key(key),
                    setting.withDefaults(),
                    activated || setting.origin().file().name().startsWith("application-"))));
        }
        List<Value> strategies = matching(values, ".*\\.physical(?:naming)?strategy");
        return new NameSettings(
                strategies.stream().map(Value::text).distinct().toList(),
                strategies.stream().anyMatch(value -> !value.ofProfile()),
                values.stream().anyMatch(value -> value.key().startsWith("spring.")),
                config.unreadable().isEmpty()
                        && config.configurations().stream().allMatch(NameSettings::isOpenInViewOff),
                matching(values, DYNAMIC + "(?:primary|datasource\\..*)").isEmpty()
                        ? Optional.empty()
                        : Optional.of(texts(values, DYNAMIC + "primary").toList()),
                SpringXml.pools(ledger),
                prefixes(values),
                texts(values, ".*hibernate\\.globallyquotedidentifiers").anyMatch("true"::equalsIgnoreCase),
                only(texts(values, ".*hibernate\\.defaultschema")),
                only(texts(values, TOOL.formatted("flyway") + "defaultschema"))
                        .or(() -> only(texts(values, TOOL.formatted("flyway") + "schemas")
                                .map(list -> list.split(",", 2)[0].strip()))),
                only(texts(values, TOOL.formatted("liquibase") + "defaultschema(?:name)?")),
                only(texts(values, "spring\\.datasource\\.hikari\\.schema"))
                        .or(() -> only(texts(values, "spring\\.datasource\\.url")
                                .map(CURRENT_SCHEMA::matcher)
                                .filter(Matcher::find)
                                .map(url -> url.group(1)))),
                config.unreadable(),
                config.warnings(),
                ledger.texts());
    }

    /**
     * Returns what is known about the naming strategy.
     *
     * @param bootElsewhere whether the libraries or the sources show that Spring Boot is used
     */
    public Naming naming(boolean bootElsewhere, boolean hibernate7) {
        Naming configured = Naming.of(strategies, boot || bootElsewhere, hibernate7);
        return inEveryProfile
                ? configured
                : new Naming(
                        Stream.concat(
                                        Naming.of(List.of(), boot || bootElsewhere, hibernate7).likely().stream(),
                                        configured.likely().stream())
                                .distinct()
                                .toList(),
                        false);
    }

    /** A setting whose key is in lower case, without hyphens and underscores. */
    private record Value(String key, String text, boolean ofProfile) {}

    private static boolean isOpenInViewOff(Map<String, Setting> configuration) {
        List<String> values = configuration.entrySet().stream()
                .filter(each -> BootValues.key(each.getKey()).equals("spring.jpa.openinview"))
                .map(each -> each.getValue().withDefaults())
                .toList();
        return !values.isEmpty() && values.stream().allMatch(BootValues::isFalse);
    }

    private static List<String> prefixes(List<Value> values) {
        List<Value> set = matching(values, "mybatisplus\\.globalconfig\\.dbconfig\\.tableprefix").stream()
                .filter(value -> value.text().matches("\\w++"))
                .toList();
        return Stream.concat(
                        set.stream()
                                .sorted(Comparator.comparing(Value::ofProfile))
                                .map(value -> value.text().toLowerCase(Locale.ROOT)),
                        !set.isEmpty() && set.stream().allMatch(Value::ofProfile) ? Stream.of("") : Stream.empty())
                .distinct()
                .toList();
    }

    private static List<Value> hibernateFiles(InputLedger ledger) {
        InputLedger unreported = ledger.separate();
        return ledger.project().resources().stream()
                .flatMap(folder -> Stream.of("META-INF/persistence.xml", "hibernate.cfg.xml", "hibernate.properties")
                        .map(folder.path()::resolve))
                .filter(Files::isRegularFile)
                .flatMap(path -> unreported.load(path).stream())
                .flatMap(file -> HIBERNATE.matcher(file.text()).results())
                .filter(found -> found.group(1) != null)
                .map(found -> new Value("hibernate." + found.group(1).replace("_", ""), found.group(2), false))
                .toList();
    }

    private static List<Value> matching(List<Value> values, String key) {
        Pattern wanted = Pattern.compile(key);
        return values.stream()
                .filter(value ->
                        !value.text().isEmpty() && wanted.matcher(value.key()).matches())
                .toList();
    }

    private static Stream<String> texts(List<Value> values, String key) {
        return matching(values, key).stream().map(Value::text);
    }

    private static Optional<String> only(Stream<String> schemas) {
        List<String> all = schemas.map(schema -> Identifier.parse(schema).text())
                .distinct()
                .toList();
        return all.size() == 1 && !all.get(0).contains("${") ? Optional.of(all.get(0)) : Optional.empty();
    }
}
