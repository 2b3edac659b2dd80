package dev.fencing.driver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.fixtures.cases.Javac;
import dev.fencing.input.names.Resolution;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hibernate.Version;
import org.hibernate.boot.MetadataSources;
import org.hibernate.boot.registry.BootstrapServiceRegistryBuilder;
import org.hibernate.boot.registry.StandardServiceRegistry;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.mapping.Table;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The name that Fencing gives the table of an entity is the one that Hibernate gives it. */
final class HibernateNamesTest {

    private static final String STRATEGIES = "org.hibernate.boot.model.naming.";

    private static final Map<String, String> ENTITIES = Map.ofEntries(
            Map.entry("Wallet", "@Entity"),
            Map.entry("OrderLine", "@Entity"),
            Map.entry("SMSCredit", "@Entity"),
            Map.entry("UserID", "@Entity"),
            Map.entry("PlanB", "@Entity"),
            Map.entry("Oauth2Token", "@Entity"),
            Map.entry("MyHTTPLog", "@Entity"),
            Map.entry("Named", "@Entity(name = \"GiftCard\")"),
            Map.entry("Camel", "@Entity @Table(name = \"UserWallet\")"),
            Map.entry("Upper", "@Entity @Table(name = \"LEDGER_ROW\")"),
            Map.entry("Quoted", "@Entity @Table(name = \"\\\"PriceList\\\"\")"),
            Map.entry("Ticked", "@Entity @Table(name = \"`order`\")"),
            Map.entry("Invoice", "@Entity @Table(schema = \"billingCore\")"));

    @TempDir
    private static Path folder;

    private static TemporaryProject project;

    @BeforeAll
    static void compile() throws IOException {
        project = new TemporaryProject(folder);
        for (Map.Entry<String, String> entity : ENTITIES.entrySet()) {
            project.withEntity(entity.getKey(), entity.getValue());
        }
        // The annotation is on a subclass, whose rows are in the table of its superclass.
        project.with("src/main/java/shop/BaseDocument.java", """
                        package shop;
                        @jakarta.persistence.Entity public class BaseDocument { @jakarta.persistence.Id long id; }
                        """).with("src/main/java/shop/Receipt.java", """
                        package shop;
                        import dev.fencing.annotations.*;
                        @jakarta.persistence.Entity @FencedTable(fence = Fence.TRANSACTION)
                        public class Receipt extends BaseDocument {}
                        """);
        try (Stream<Path> files = Files.list(folder.resolve("src/main/java/shop"))) {
            Javac.withoutChecks(folder.resolve("classes"), files.toList());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'', false",
        "'', true",
        "CamelCaseToUnderscoresNamingStrategy, false",
        "PhysicalNamingStrategyStandardImpl, false",
        "PhysicalNamingStrategyStandardImpl, true"
    })
    void namesAreHibernates(String configured, boolean quoted) throws Exception {
        String bootDefault = Version.getVersionString().startsWith("6.")
                ? "CamelCaseToUnderscoresNamingStrategy"
                : "PhysicalNamingStrategySnakeCaseImpl";
        project.with(
                "~/application.properties",
                "spring.jpa.properties.hibernate.globally_quoted_identifiers=" + quoted + "\n"
                        + (configured.isEmpty()
                                ? ""
                                : "spring.jpa.hibernate.naming.physical-strategy=" + STRATEGIES + configured));

        List<String> ours = project.resolve("mysql").stream()
                .map(resolution -> ((Resolution.Missing) resolution).assumed().sql())
                .toList();

        assertThat(ours)
                .hasSize(ENTITIES.size() + 1)
                .containsExactlyInAnyOrderElementsOf(
                        hibernate(configured.isEmpty() ? bootDefault : configured, quoted));
    }

    private static List<String> hibernate(String strategy, boolean quoted) throws Exception {
        try (URLClassLoader classes = new URLClassLoader(
                        new URL[] {folder.resolve("classes").toUri().toURL()},
                        HibernateNamesTest.class.getClassLoader());
                StandardServiceRegistry registry = new StandardServiceRegistryBuilder(
                                new BootstrapServiceRegistryBuilder()
                                        .applyClassLoader(classes)
                                        .build())
                        .applySetting("hibernate.dialect", "org.hibernate.dialect.H2Dialect")
                        .applySetting("hibernate.boot.allow_jdbc_metadata_access", "false")
                        .applySetting("hibernate.physical_naming_strategy", STRATEGIES + strategy)
                        .applySetting("hibernate.globally_quoted_identifiers", String.valueOf(quoted))
                        .build()) {
            MetadataSources sources = new MetadataSources(registry);
            for (String name : Stream.concat(ENTITIES.keySet().stream(), Stream.of("BaseDocument", "Receipt"))
                    .toList()) {
                sources.addAnnotatedClass(classes.loadClass("shop." + name));
            }
            return sources.buildMetadata().collectTableMappings().stream()
                    .map(HibernateNamesTest::name)
                    .toList();
        }
    }

    private static String name(Table table) {
        return (table.getSchema() == null ? "" : table.getQuotedSchema() + ".") + table.getQuotedName();
    }
}
