package dev.fencing.runtime.spring;

import dev.fencing.runtime.internal.startup.StartupProblem;
import java.lang.reflect.Method;
import java.sql.Array;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.util.ClassUtils;

/**
 * Tells Spring's ahead-of-time processing what the runtime reads by reflection or as a resource, so that a native image
 * contains it. Without these hints, the annotations would be invisible there, and jobs would run unfenced. An
 * application that does not use the runtime gets none.
 */
final class AheadOfTimeHints implements BeanFactoryInitializationAotProcessor {

    /** The runtime tests by name whether these optional types are present. */
    private static final List<String> OPTIONAL_TYPES = List.of(
            "org.springframework.transaction.TransactionDefinition",
            "jakarta.persistence.EntityManager",
            "org.springframework.orm.jpa.EntityManagerHolder",
            "org.hibernate.Session");

    /** The runtime wraps these in JDK proxies. */
    private static final List<Class<?>> JDBC_TYPES = List.of(
            Connection.class,
            Statement.class,
            PreparedStatement.class,
            CallableStatement.class,
            ResultSet.class,
            Array.class,
            DatabaseMetaData.class);

    @Override
    public @Nullable BeanFactoryInitializationAotContribution processAheadOfTime(
            ConfigurableListableBeanFactory beans) {
        List<Class<?>> users = Stream.of(beans.getBeanDefinitionNames())
                .<Class<?>>flatMap(name -> Stream.ofNullable(beans.getType(name, false)))
                .<Class<?>>map(ClassUtils::getUserClass)
                .filter(AheadOfTimeHints::usesRuntime)
                .toList();
        if (users.isEmpty()) {
            return null;
        }
        return (generation, code) -> {
            RuntimeHints hints = generation.getRuntimeHints();
            registerRuntime(hints, beans.getBeanClassLoader());
            for (Class<?> type : users) {
                JobMethods.of(type).forEach(job -> registerJob(hints, job));
                if (NonJobWriterPostProcessor.appliesTo(type)) {
                    registerClassFiles(hints, type);
                }
            }
        };
    }

    private static boolean usesRuntime(Class<?> type) {
        return type == FencedJobs.class
                || type == FencedTransactions.class
                || FencedJobPostProcessor.appliesTo(type)
                || NonJobWriterPostProcessor.appliesTo(type);
    }

    private static void registerRuntime(RuntimeHints hints, @Nullable ClassLoader loader) {
        hints.reflection().registerTypeIfPresent(loader, JobMethods.ANNOTATION, MemberCategory.INVOKE_PUBLIC_METHODS);
        Stream.of(
                        "org.postgresql.PGConnection",
                        "org.postgresql.util.PSQLException",
                        "org.postgresql.util.ServerErrorMessage",
                        "org.springframework.boot.autoconfigure.jdbc.JdbcConnectionDetails",
                        "org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails")
                .forEach(type ->
                        hints.reflection().registerTypeIfPresent(loader, type, MemberCategory.INVOKE_PUBLIC_METHODS));
        OPTIONAL_TYPES.forEach(type -> hints.reflection().registerTypeIfPresent(loader, type));
        hints.reflection()
                .registerTypeIfPresent(
                        loader,
                        "org.springframework.orm.jpa.AbstractEntityManagerFactoryBean",
                        MemberCategory.DECLARED_FIELDS);
        hints.reflection().registerTypeIfPresent(loader, ScheduledTasks.WRAPPER, MemberCategory.DECLARED_FIELDS);
        hints.reflection().registerType(ScheduledTask.class, MemberCategory.DECLARED_FIELDS);
        for (Class<?> type : JDBC_TYPES) {
            hints.proxies().registerJdkProxy(type);
            hints.reflection().registerType(type, MemberCategory.INVOKE_PUBLIC_METHODS);
        }
        // The names in fencing.runtime.ignored-findings are compared with the subclasses.
        hints.reflection().registerType(StartupProblem.class);
        Stream.of(StartupProblem.class.getPermittedSubclasses())
                .forEach(finding -> hints.reflection().registerType(finding));
        hints.resources().registerPattern("META-INF/fencing/tables");
    }

    /** The job's name may be an expression that reads the properties of the arguments, or calls their methods. */
    private static void registerJob(RuntimeHints hints, Method job) {
        hints.reflection().registerMethod(job, ExecutableMode.INVOKE);
        new BindingReflectionHintsRegistrar()
                .registerReflectionHints(hints.reflection(), job.getGenericParameterTypes());
        Stream.of(job.getParameterTypes())
                .filter(type -> !type.isPrimitive())
                .forEach(type -> hints.reflection().registerType(type, MemberCategory.INVOKE_PUBLIC_METHODS));
    }

    /** {@link NonJobMethods} reads the class files of a type, of its supertypes and of the classes around it. */
    private static void registerClassFiles(RuntimeHints hints, Class<?> type) {
        for (Class<?> outer = type.getEnclosingClass(); outer != null; outer = outer.getEnclosingClass()) {
            hints.resources().registerType(outer);
        }
        hints.resources().registerType(type);
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .filter(parent -> parent.getClassLoader() != null)
                .forEach(parent -> registerClassFiles(hints, parent));
    }
}
