package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.fixtures.cases.Javac;
import dev.fencing.input.names.TableLookupResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hibernate.Version;
import org.hibernate.boot.MetadataSources;
import org.hibernate.boot.registry.StandardServiceRegistry;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.mapping.Table;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The name that Fencing gives the table of an entity is the one that Hibernate gives it. */
@Tag("slow")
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
        // These superclasses have no table of their own.
        project.with("src/main/java/shop/Superclasses.java", """
                package shop;
                import dev.fencing.annotations.*;
                import jakarta.persistence.*;
                @MappedSuperclass @FencedTable(fence = Fence.TRANSACTION) abstract class Audited { @Id long id; }
                @Entity class AuditedNote extends Audited {}
                @Entity class UrgentNote extends AuditedNote {}
                @Entity @Inheritance(strategy = InheritanceType.JOINED) class Party extends Audited {}
                @Entity @Table(name = "LegalEntity") class Company extends Party {}
                @Entity @Inheritance(strategy = InheritanceType.TABLE_PER_CLASS) @FencedTable(fence = Fence.TRANSACTION)
                abstract class Vehicle { @Id long id; }
                @Entity class DeliveryVan extends Vehicle {}
                """)
                .with("~/db/migration/V1__other.sql", "CREATE TABLE other (id INT);");
        try (Stream<Path> files = Files.list(folder.resolve("src/main/java/shop"))) {
            Javac.withoutChecks(folder.resolve("classes"), files.toList());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "6, '', false",
        "6, '', true",
        "6, CamelCaseToUnderscoresNamingStrategy, false",
        "6, PhysicalNamingStrategyStandardImpl, false",
        "6, PhysicalNamingStrategyStandardImpl, true",
        "7, PhysicalNamingStrategySnakeCaseImpl, false",
        "7, PhysicalNamingStrategySnakeCaseImpl, true",
        "7, PhysicalNamingStrategyStandardImpl, false"
    })
    void namesAreHibernates(int version, String configured, boolean quoted) throws Exception {
        project.with(
                "~/application.properties",
                "spring.jpa.properties.hibernate.globally_quoted_identifiers=" + quoted + "\n"
                        + (configured.isEmpty()
                                ? ""
                                : "spring.jpa.hibernate.naming.physical-strategy=" + STRATEGIES + configured));
        List<String> ours = project.resolve("mysql").stream()
                .map(resolution ->
                        ((TableLookupResult.Missing) resolution).assumed().sql())
                .toList();

        List<Path> paths = new ArrayList<>(version == 7 ? RealLibrary.jars("hibernate7", "*.jar") : List.of());
        paths.add(folder.resolve("classes"));
        List<String> arguments = new ArrayList<>(List.of(
                STRATEGIES + (configured.isEmpty() ? "CamelCaseToUnderscoresNamingStrategy" : configured),
                String.valueOf(quoted)));
        arguments.addAll(ENTITIES.keySet());
        arguments.addAll(List.of(
                "BaseDocument", "Receipt", "AuditedNote", "UrgentNote", "Party", "Company", "Vehicle", "DeliveryVan"));
        List<String> real = RealLibrary.ask(paths, Hibernate.class.getName(), arguments);

        assertThat(real.get(0)).startsWith(version + ".");
        assertThat(ours).hasSize(ENTITIES.size() + 5).containsExactlyInAnyOrderElementsOf(real.subList(1, real.size()));
    }

    /** Takes a strategy, whether names are quoted, and classes. Returns Hibernate's version and then the tables. */
    public static final class Hibernate implements Function<List<String>, List<String>> {

        @Override
        public List<String> apply(List<String> arguments) {
            try (StandardServiceRegistry registry = new StandardServiceRegistryBuilder()
                    .applySetting("hibernate.dialect", "org.hibernate.dialect.H2Dialect")
                    .applySetting("hibernate.boot.allow_jdbc_metadata_access", "false")
                    .applySetting("hibernate.physical_naming_strategy", arguments.get(0))
                    .applySetting("hibernate.globally_quoted_identifiers", arguments.get(1))
                    .build()) {
                MetadataSources sources = new MetadataSources(registry);
                arguments.stream().skip(2).forEach(name -> sources.addAnnotatedClassName("shop." + name));
                return Stream.concat(
                                Stream.of(Version.getVersionString()),
                                sources.buildMetadata().collectTableMappings().stream()
                                        .filter(Table::isPhysicalTable)
                                        .map(table -> (table.getSchema() == null ? "" : table.getQuotedSchema() + ".")
                                                + table.getQuotedName()))
                        .toList();
            }
        }
    }
}
