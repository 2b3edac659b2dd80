package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.ModuleConfig.Role;
import dev.fencing.run.migration.MigratedProject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Generated metamodels cost no second analysis, and no file escapes it by looking like one. The samples are shortened
 * from the output of Querydsl 5.1 and 7.1, Hibernate 6.6 and 7.1, and MapStruct 1.6.
 */
final class GeneratedMetamodelsTest extends MigratedProject {

    private static final String GENERATED = "target/generated-sources/annotations/";
    private static final String HEADER = """
            package shop;
            import static com.querydsl.core.types.PathMetadataFactory.*;
            import com.querydsl.core.types.*;
            import com.querydsl.core.types.dsl.*;
            import jakarta.persistence.metamodel.*;
            import javax.annotation.processing.Generated;
            """;

    private static final String ENTITY = """
            @SuppressWarnings("this-escape")
            @Generated("com.querydsl.codegen.DefaultEntitySerializer")
            public class QAccount extends EntityPathBase<Account> {
                private static final long serialVersionUID = -2097105131L;
                private static final PathInits INITS = new PathInits("*", "creator.address");
                public static final QAccount account = new QAccount("account");
                public final QBase _super;
                public final QAddress address;
                public final shop.QOwner creator;
                public final NumberPath<Long> balance = createNumber("balance", Long.class);
                public final ArrayPath<byte[], Byte> photo = createArray("photo", byte[].class);
                //inherited
                public final NumberPath<Long> id;
                public final ListPath<Owner, QOwner> owners =
                        this.<Owner, QOwner>createList("owners", Owner.class, QOwner.class, PathInits.DIRECT2);
                public QAccount(String variable) {
                    this(Account.class, forVariable(variable), INITS);
                }
                public QAccount(Path<? extends Account> path) {
                    this(path.getType(), path.getMetadata(), PathInits.getFor(path.getMetadata(), INITS));
                }
                public QAccount(Class<? extends Account> type, PathMetadata metadata, PathInits inits) {
                    super(type, metadata, inits);
                    this._super = new QBase(type, metadata, inits);
                    this.address = inits.isInitialized("address") ? new QAddress(forProperty("address")) : null;
                    this.creator = inits.isInitialized("creator")
                            ? new shop.QOwner(forProperty("creator"), inits.get("creator")) : null;
                    this.id = _super.id;
                }
            }""";
    private static final String EMBEDDABLE = """
            @Generated("com.querydsl.codegen.DefaultEmbeddableSerializer")
            public class QAddress extends BeanPath<Address> {
                public static final QAddress address = new QAddress("address");
                public final StringPath city = createString("city");
                public QAddress(String variable) {
                    super(Address.class, forVariable(variable));
                }
            }""";
    private static final String SUPERTYPE = """
            @Generated("com.querydsl.codegen.DefaultSupertypeSerializer")
            public class QBase extends EntityPathBase<Base> {
                public static final QBase base = new QBase("base");
                public final DateTimePath<java.time.Instant> at = createDateTime("at", java.time.Instant.class);
                public QBase(Path<? extends Base> path) {
                    super(path.getType(), path.getMetadata());
                }
            }""";
    private static final String PROJECTION = """
            @Generated("com.querydsl.codegen.DefaultProjectionSerializer")
            public class QBalance extends ConstructorExpression<Balance> {
                public QBalance(com.querydsl.core.types.Expression<Long> balance) {
                    super(Balance.class, new Class<?>[]{long.class}, balance);
                }
            }""";
    private static final String STATIC_METAMODEL = """
            @StaticMetamodel(Account.class)
            @Generated("org.hibernate.processor.HibernateProcessor")
            public abstract class Account_ extends shop.Base_ {
                @StaticMetamodel(Inner.class)
                @Generated("org.hibernate.processor.HibernateProcessor")
                public static abstract class Inner_ {
                    public static volatile EmbeddableType<Inner> class_;
                }
                public static final String BALANCE = "balance";
                public static final String QUERY_ACCOUNT_CLEAR = "Account.clear";
                public static volatile SingularAttribute<Account, Long> balance;
                public static volatile EntityType<Account> class_;
            }""";

    private static final String MAPPER = """
            @Generated(value = "org.mapstruct.ap.MappingProcessor", date = "2030-02-03T04:05:06+0000")
            public class AccountsImpl extends Accounts {
                @Override
                public Balance balance(Account account) {
                    if ( account == null ) {
                        return null;
                    }
                    Balance balance = new Balance();
                    balance.balance = %s;
                    return balance;
                }
            }""";
    private static final String DAO = """
            public class Dao {
                com.querydsl.jpa.impl.JPAQueryFactory queries;
                public void clear() { queries.delete(QAccount.account).execute(); }
            }""";

    private static final String JDBC = "org.springframework.jdbc.core.JdbcTemplate";
    private static final String DELETE = "jdbc.update(\"DELETE FROM account\")";

    private int analyses;

    @BeforeEach
    void writeEntity() throws IOException {
        tables = "account";
        write("src/main/java/shop/Account.java", """
                package shop;
                @jakarta.persistence.Entity
                public class Account { @jakarta.persistence.Id Long id; long balance; }""");
    }

    static Stream<String> metamodels() {
        return Stream.of(ENTITY, EMBEDDABLE, SUPERTYPE, PROJECTION, STATIC_METAMODEL);
    }

    @ParameterizedTest
    @MethodSource("metamodels")
    void aMetamodelIsNotAnalysed(String metamodel) throws IOException {
        generate("Model", metamodel);

        assertThat(warning()).isEmpty();
        assertThat(analyses).isZero();
    }

    @ParameterizedTest
    @MethodSource("metamodels")
    void aMetamodelWithAMethodThatWritesGetsTheWarning(String metamodel) throws IOException {
        generate("Model", with(metamodel, "public static void clear(" + JDBC + " jdbc) { " + DELETE + "; }"));

        assertThat(warning().orElseThrow()).contains("Model.java", "[UnfencedWrite]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "public QAccount() { super(Account.class, \"a\"); " + DELETE + "; }",
                "static { " + DELETE + "; }",
                "static int cleared = " + DELETE + ";",
                "static Runnable clear = () -> " + DELETE + ";",
                "static QAccount other = new QAccount(\"a\") { void clear() { " + DELETE + "; } };",
                "static class Dao { void clear() { " + DELETE + "; } }",
                "} class Dao { " + JDBC + " jdbc; void clear() { " + DELETE + "; }",
                "interface Dao { @org.apache.ibatis.annotations.Delete(\"DELETE FROM account\") void clear(); }"
            })
    void aWriteAnywhereInAMetamodelsFileGetsTheWarning(String member) throws IOException {
        generate("QAccount", with(ENTITY, "static " + JDBC + " jdbc; " + member));

        assertThat(warning().orElseThrow()).contains("QAccount.java", "[UnfencedWrite]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "static final String CLEAR = \"DELETE FROM account\";",
                "public QAccount(Account other) { super(Account.class, \"a\"); other.balance = 0; }",
                "public QAccount(Account other) { super(Account.class, \"a\"); other.balance++; }",
                "static Runnable clear = Dao::clear;",
                "static Object dao = new Dao();",
                "static Object cleared = Dao.CLEAR.get();",
                "@jakarta.inject.Inject QAccount() { super(Account.class, \"a\"); }",
                "int broken = ;"
            })
    void anyOtherMemberIsAnalysed(String member) throws IOException {
        generate("QAccount", with(ENTITY, member));

        warning();

        assertThat(analyses).isOne();
    }

    @Test
    void aFileThatCannotBeDecodedIsAnalysed() throws IOException {
        generate("QAccount", ENTITY);
        Files.writeString(folder.resolve(GENERATED + "Dao.java"), "class D\u00e4o {}", StandardCharsets.ISO_8859_1);

        warning();

        assertThat(analyses).isOne();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/*\n@StaticMetamodel(Account.class)\n*/",
                "String template = \"\"\"\n@Generated(\"com.querydsl.codegen.DefaultEntitySerializer\")\n\"\"\";"
            })
    void aMarkerInACommentOrStringHidesNoWrite(String marker) throws IOException {
        generate("Dao", "public class Dao { " + marker + JDBC + " jdbc; void clear() { " + DELETE + "; } }");

        assertThat(warning().orElseThrow()).contains("Dao.java", "[UnfencedWrite]");
    }

    @Test
    void aTableThatAMetamodelDeclaresIsNamed() throws IOException {
        generate("Account_", "@dev.fencing.annotations.FencedTable(\"seat\") " + STATIC_METAMODEL);

        assertThat(warning().orElseThrow()).contains("Only they declare seat");
    }

    @Test
    void aMapperBesideMetamodelsIsAnalysed() throws IOException {
        write("src/main/java/shop/Balance.java", "package shop; class Balance { long balance; }");
        write("src/main/java/shop/Accounts.java", """
                package shop;
                @org.mapstruct.Mapper
                public abstract class Accounts {
                    org.springframework.jdbc.core.JdbcTemplate jdbc;
                    public abstract Balance balance(Account account);
                }""");
        generate("QAccount", ENTITY);
        generate("Account_", STATIC_METAMODEL);

        generate("AccountsImpl", MAPPER.formatted("account.balance"));
        assertThat(warning()).isEmpty();
        assertThat(analyses).isOne();

        // MapStruct copies the expression of a @Mapping into the mapper.
        generate("AccountsImpl", MAPPER.formatted(DELETE));
        assertThat(warning().orElseThrow()).contains("AccountsImpl.java", "[UnfencedWrite]");
    }

    @Test
    void generatedCodeIsAnalysedWithTheMetamodelsOfAnotherModule() throws IOException {
        generate("QAccount", ENTITY);
        write("app/src/main/java/App.java", "class App {}");
        write("app/" + GENERATED + "Dao.java", HEADER + DAO);

        Optional<String> warning = warning(List.of(
                new ModuleConfig("model", project().build(), "", Set.of(), Set.of(), Role.CHECKED),
                new ModuleConfig("app", module("app").build(), "", Set.of("model"), Set.of(), Role.CHECKED)));

        assertThat(warning.orElseThrow()).contains("Dao.java", "[UnfencedWrite]");
        assertThat(analyses).isOne();
    }

    private static String with(String type, String member) {
        return type.substring(0, type.lastIndexOf('}')) + member + "}";
    }

    private void generate(String name, String type) throws IOException {
        write(GENERATED + name + ".java", HEADER + type);
    }

    private Optional<String> warning() {
        return warning(List.of(ModuleConfig.alone(project().build())));
    }

    private Optional<String> warning(List<ModuleConfig> modules) {
        BuildRun check = BuildRun.of(modules, line -> {});
        List<GeneratedSources> generated = modules.stream()
                .map(each -> GeneratedSources.of(
                        each, List.of(each.config().project().folder().resolve(GENERATED)), check.report(each.name())))
                .toList();
        return GeneratedSources.warning(
                generated,
                () -> {
                    analyses++;
                    return modules;
                },
                line -> {});
    }
}
