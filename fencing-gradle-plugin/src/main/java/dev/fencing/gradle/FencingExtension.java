package dev.fencing.gradle;

import org.gradle.api.provider.ListProperty;
import org.gradle.api.provider.MapProperty;
import org.gradle.api.provider.Property;

/**
 * The block {@code fencing { }}. Each option has the name and the syntax of the Maven plugin's option. If it is not set
 * here, it is read from the property {@code fencing.<name>}. Paths are relative to the root project.
 */
public interface FencingExtension {

    /** Fenced tables, in addition to those that annotations declare. */
    ListProperty<String> getTables();

    /** Claim tables, in addition to those that annotations declare. */
    ListProperty<String> getClaimTables();

    /** Files and folders with migrations and SQL scripts, in addition to the default locations. */
    ListProperty<String> getMigrations();

    /** Files and folders with MyBatis mappers and ORM mapping files, in addition to the default locations. */
    ListProperty<String> getMappers();

    /** Files and folders with Java sources, in addition to those of the source set {@code main}. */
    ListProperty<String> getSources();

    /** Severities of individual rules, such as {@code UnreadInput:error}. */
    ListProperty<String> getSeverities();

    /** Ant-style patterns of the files whose findings are not reported. */
    ListProperty<String> getExcludes();

    /**
     * The group of each project that uses another database than the rest, by the project's path. A project sees the
     * tables of its own group and of its dependencies.
     */
    MapProperty<String, String> getTableGroups();

    /** The dialect of the SQL. By default it is detected for each file. */
    Property<String> getDialect();

    /** The encoding of files without a byte order mark. The default is that of the compiler, or else UTF-8. */
    Property<String> getEncoding();

    /** The baseline file. The default is {@code fencing-baseline.json}. */
    Property<String> getBaseline();

    /** The least severe finding that fails the build: {@code error}, {@code warning} or {@code never}. */
    Property<String> getFailOn();

    /** The heap limit of the process that checks the build, such as {@code 2g}. */
    Property<String> getMaxHeapSize();

    /** Whether javac reports the findings in Java too. The default is false. */
    Property<Boolean> getJavacChecks();
}
