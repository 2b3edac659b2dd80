package dev.fencing.java.libraries;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Classifies and guesses library types, so that the analysis need not know which library they belong to. */
public final class LibraryTypes {

    /** The type whose methods a repository is assumed to have if its base cannot be resolved. */
    public static final String DEFAULT_REPOSITORY = SpringData.CRUD_REPOSITORY;

    /** The type whose methods write the current row of a query. */
    public static final String RESULT_SET = PlainJdbc.ROWS;

    /** The types in which a claim method can return an epoch. */
    public static final Set<String> EPOCHS = Set.of(
            "long",
            "java.lang.Long",
            "java.util.OptionalLong",
            "java.util.OptionalInt",
            "java.util.Optional",
            "java.util.List",
            "java.util.Collection",
            "java.util.concurrent.CompletableFuture",
            "java.util.concurrent.CompletionStage",
            "reactor.core.publisher.Mono",
            "reactor.core.publisher.Flux",
            "io.smallrye.mutiny.Uni",
            "io.vertx.core.Future");

    /** The types that hold named bind values. */
    public static final Set<String> PARAMETER_SOURCES = Set.of(
            "java.util.Map",
            "org.springframework.jdbc.core.namedparam.SqlParameterSource",
            "org.springframework.jdbc.core.namedparam.MapSqlParameterSource");

    /** Names that are used only for entity managers and the like. */
    private static final Map<String, String> CALLED = Map.of(
            "em", Persistence.MANAGER,
            "entityManager", Persistence.MANAGER,
            "getEm", Persistence.MANAGER,
            "getEntityManager", Persistence.MANAGER,
            "getCurrentSession", Persistence.SESSION,
            "hibernateTemplate", Persistence.TEMPLATE,
            "getHibernateTemplate", Persistence.TEMPLATE);

    /** Names that suggest Hibernate only if the member is inherited. */
    private static final Map<String, String> INHERITED = Map.of(
            "session", Persistence.SESSION,
            "getSession", Persistence.SESSION,
            "currentSession", Persistence.SESSION,
            "sessionFactory", Persistence.SESSIONS,
            "getSessionFactory", Persistence.SESSIONS);

    /** Behind a wildcard import, the name of a repository may be unqualified. */
    private static final Pattern OTHER_STORE = Pattern.compile(
            "(?:org\\.springframework\\.data|io\\.(?:micronaut\\.data|quarkus))"
                    + "\\.(?:elasticsearch|mongodb|redis|keyvalue|cassandra|couchbase|neo4j|ldap|solr)\\..*"
                    + "|org\\.hibernate\\.search\\..*|(?:Reactive)?(?:Elasticsearch|Mongo|Cassandra|Couchbase|Neo4j)Repository");

    /** The types that have no table of methods, but that some list in this package knows by their qualified names. */
    private static final Pattern RECOGNISED = Pattern.compile(String.join(
            "|",
            "org\\.jobrunr\\.scheduling\\.(?:BackgroundJob(?:Request)?|Job(?:Request)?Scheduler|(?:Recurring)?JobBuilder)",
            "com\\.github\\.kagkarlsson\\.scheduler\\.task\\.(?:ExecutionContext|helper\\.(?:Tasks|\\w+Task))",
            "org\\.quartz\\.JobExecutionContext",
            "org\\.springframework\\.batch\\.(?:infrastructure\\.)?item\\.Chunk",
            "com\\.querydsl\\.core\\.types\\.(?:(?:Entity)?Path|dsl\\.(?:PathBuilder|EntityPathBase))",
            ".*\\.tables\\.records\\.\\w+Record",
            "org\\.springframework\\.scheduling\\.config\\.(?:Cron|Fixed\\w+|Interval|Trigger|OneTime)Task",
            "org\\.springframework\\.retry\\.support\\.RetryTemplate",
            "io\\.github\\.resilience4j\\.retry\\.Retry",
            "io\\.micrometer\\.(?:core\\.instrument\\.Timer|observation\\.Observation)",
            "(?:com\\.github\\.benmanes\\.caffeine|com\\.google\\.common|org\\.springframework)\\.cache\\.(?:Loading)?Cache",
            "org\\.springframework\\.data\\.domain\\.(?:Page|Slice|Window)",
            "org\\.jooq\\.(?:Configuration|SQLDialect|conf\\.Settings|impl\\.DefaultConfiguration)",
            "org\\.mapstruct\\.Mapper|org\\.modelmapper\\.ModelMapper|\\w+(?:\\.fasterxml)?\\.jackson\\.databind\\.ObjectMapper",
            "dev\\.fencing\\.runtime\\.(?:CurrentJob|NonJobWrite|FencedOutException|spring\\.LockedLoad)"));

    private static final Set<String> WRAPPED = Set.of("persist", "merge", "saveOrUpdate");
    private static final NamePattern USUAL_WRITE = new NamePattern(
            "(save|insert|update|delete|remove|persist|merge)(All|(In)?Batch|By(Ids?|Map)|OrUpdate|AndFlush)*+");

    private LibraryTypes() {}

    /** Whether a class with this supertype is a migration of Flyway or Liquibase. */
    public static boolean isMigration(String type) {
        return Set.of("JavaMigration", "BaseJavaMigration", "CustomTaskChange", "CustomSqlChange")
                .contains(simple(type));
    }

    /**
     * Whether a name is that of a type which these lists describe, so that an import on demand resolves to it without a
     * class path.
     */
    public static boolean isRecognised(String type) {
        return EPOCHS.contains(type)
                || FencingRuntime.ANSWERS.contains(type)
                || EntityMapping.isNamingStrategy(type)
                || RECOGNISED.matcher(type).matches()
                || (type.contains(".") && BackgroundWork.isListenerType(type));
    }

    /** Guesses the type of a field or getter from its name. */
    public static Optional<String> typeCalled(String name) {
        return Optional.ofNullable(CALLED.get(name));
    }

    /** Guesses the type of an inherited field or getter from its name. */
    public static Optional<String> typeInherited(String name) {
        return Optional.ofNullable(INHERITED.get(name)).or(() -> typeCalled(name));
    }

    /** Whether a method of this name is assumed to pass its argument to an entity manager. */
    public static boolean isWrapped(String method) {
        return WRAPPED.contains(method);
    }

    /**
     * Whether repositories inherit a method of exactly this name. Their tables also match names such as
     * {@code saveNote}.
     */
    public static boolean isUsualWrite(String method) {
        return USUAL_WRITE.matches(method);
    }

    /** Whether a type holds or creates the conditions that an inherited {@code update} or {@code delete} takes. */
    public static boolean isWrapper(String type) {
        return type.endsWith("Wrapper") || type.endsWith("Wrappers");
    }

    /** Whether a type belongs to the JDK or Jakarta EE, whose repositories are all known. */
    public static boolean isStandard(String type) {
        return Stream.of("java.", "javax.", "jakarta.").anyMatch(type::startsWith);
    }

    /**
     * Whether a type or annotation belongs to a search index or another store without SQL, which has no fenced table.
     */
    public static boolean isOfOtherStore(String type) {
        return OTHER_STORE.matcher(type).matches();
    }

    /** Whether a constant of this type may be a table, column or condition. */
    public static boolean mayBeFragment(String type) {
        return type.startsWith("org.jooq.");
    }

    /** Whether a type belongs to a library whose queries return records that can store themselves. */
    public static boolean hasStoredRecords(String type) {
        return Jooq.isImport(type);
    }

    /** Whether an annotation names a method that returns the SQL. */
    public static boolean isSqlProvider(String annotation) {
        return MyBatis.isProvider(annotation);
    }

    public static boolean isMutableCondition(String type) {
        return type.equals(QueryDsl.BUILDER);
    }

    /** Whether a method with this return type may start a statement for its caller. */
    public static boolean isStatementBuilder(String type) {
        return QueryDsl.begins(type).isPresent();
    }

    /** Whether an object of this type collects the conditions and assignments of a statement for a mapper. */
    public static boolean isConditionWrapper(String type) {
        return MyBatisPlus.isWrapper(type);
    }

    /** Whether a source file names the library that has such types. */
    public static boolean mayUseConditionWrappers(String source) {
        return source.contains("com.baomidou.mybatisplus.");
    }

    /** Whether a method of this name returns one generated record or, if {@code many} is set, several. */
    public static boolean returnsRecords(String method, boolean many) {
        return Jooq.onContext(method).contains(many ? new Operation.ReturnsRecords() : new Operation.ReturnsRecord());
    }

    /** Whether the application writes the classes that implement this interface, although it has generated writes. */
    public static boolean isService(String type) {
        return MyBatis.isGeneric(type) && (type.endsWith(".IService") || type.endsWith(".IRepository"));
    }

    /** Whether a field or getter that a service inherits writes the rows of the service's own entity. */
    public static boolean isFieldOfItself(String qualifiedType, String field) {
        return MyBatisPlus.SERVICES.contains(qualifiedType)
                && (field.equals("baseMapper") || field.equals("getBaseMapper"));
    }

    /** Whether an annotation makes a repository method write the entity that it takes. */
    public static boolean isWriteAnnotation(String type) {
        return SpringData.isLifecycleAnnotation(type);
    }

    /**
     * Whether a repository with these supertypes derives a write from the name of an abstract method. If its library is
     * {@code unknown}, other names are taken for statements in a mapper file.
     */
    public static boolean isDerivedWrite(List<String> supertypes, String method, boolean unknown) {
        if (unknown) {
            return MyBatisPlus.writes(method) || SpringData.removes(method);
        }
        return supertypes.stream().anyMatch(MyBatisPlus::isRepository)
                ? MyBatisPlus.writes(method)
                : SpringData.removes(method) || SpringData.writes(method);
    }

    /** Whether an annotation is Lombok's, none of which exists at run time. */
    public static boolean isOfLombok(String annotation) {
        return annotation.startsWith("lombok.");
    }

    /** Whether one of the annotations of a class makes its fields final, as Lombok's {@code @Value} does. */
    public static boolean hasFinalFields(Stream<String> annotations) {
        return annotations.anyMatch(Set.of("Value", "lombok.Value")::contains);
    }

    /** Whether an annotation generates a constructor, as Lombok's do. */
    public static boolean addsConstructor(String annotation) {
        return annotation.endsWith("Constructor") || annotation.endsWith("Builder");
    }

    /** Whether a method executes the statement of a mapper file whose id is its first argument. */
    public static boolean runsMappedStatement(String type, String method) {
        return isSqlSession(type) && (method.equals("insert") || method.equals("update") || method.equals("delete"));
    }

    /** Whether a method takes the id of a mapper's statement as its first argument, to execute it now or later. */
    public static boolean takesStatementId(String type, String method) {
        return runsMappedStatement(type, method)
                || method.equals("statementId")
                || method.equals("setStatementId")
                || runsMappedQuery(type, method);
    }

    /** Whether a method executes a mapper's query by its id. That can be a write with {@code RETURNING}. */
    public static boolean runsMappedQuery(String type, String method) {
        return isSqlSession(type) && method.matches("select(One|List|Map|Cursor)?");
    }

    private static boolean isSqlSession(String type) {
        return type.endsWith("SqlSession") || type.endsWith("SqlSessionTemplate");
    }

    /** Whether a method of Commons Lang, given this second argument, changes only the last word of its first. */
    public static boolean trimsLastWord(String method, String end) {
        return switch (method) {
            case "removeEnd", "removeEndIgnoreCase" -> end.matches("\\s*|\\s?\\S+\\s*");
            // Here the argument is a set of characters, so letters could be removed from several words.
            case "stripEnd" -> end.matches("[\\s,;]*");
            default -> false;
        };
    }

    static String simple(String type) {
        return type.substring(type.lastIndexOf('.') + 1);
    }

    /** Whether a step of a MyBatis-Plus wrapper tests the state of a row, rather than a key. */
    public static boolean testsStateInWrapper(String step, boolean isAssigned) {
        return step.matches("ne|notIn|[lg][te]|(?:notB|b)etween|is(?:Not)?Null")
                || (isAssigned && step.matches("eq|in"));
    }
}
