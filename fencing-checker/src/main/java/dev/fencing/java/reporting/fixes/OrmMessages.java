package dev.fencing.java.reporting.fixes;

import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.SpringPresence;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.mapping.FencedEntities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sqlrules.message.Language;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The fixes for JPA findings. {@code JpaFixesTest} applies each of them and runs it on Hibernate. */
public final class OrmMessages {

    public static final String MUTABLE = "Remove @Immutable.";

    public static final String REENTRANT = "Declare the table with comparison = EpochComparison.REENTRANT.";
    public static final String NATIVE_UPDATE =
            "Use a native query, such as @Query(nativeQuery = true) or createNativeQuery, with the names of the table and its columns."
                    + " With a JPQL update in a repository, the application fails to start.";

    public static final String KEEP_EPOCH =
            "Remove the assignment. Only a @FencedWrite method or LockedLoad stores the epoch.";

    public static final String USE_LOCKED_LOAD = "Load the entity with LockedLoad in a fenced transaction.";

    public static final String USE_FENCED_WRITE =
            "Replace it with a @FencedWrite method whose native query is fenced by the claim's epoch. If the job already writes that row, extend that query.";

    private OrmMessages() {}

    /** The fix for a {@code @FencedJob} method that no proxy can intercept. */
    public static String allowProxy(Member member, CallGraph graph) {
        if (SpringPresence.of(graph).isAbsent(member)) {
            return JobAdvice.WITHOUT_SPRING;
        } else if (new FencedJobMethods(graph).isOfMigration(member)) {
            return MigrationAdvice.REMOVE_JOB;
        }
        return new FencedJobMethods(graph).isLifecycleCallback(member)
                ? "To run a job at startup, use a @FencedJob method with "
                        + PathMessages.language(member).startupListener() + " instead."
                : makeOverridable(member);
    }

    private static String makeOverridable(Member member) {
        String name = member.sourceName();
        if (PathMessages.language(member) == Language.KOTLIN) {
            return "Make " + name + " a public, open function of an open bean class.";
        }
        List<String> modifiers = Stream.of("private", "static", "final")
                .filter(each -> SourceText.hasModifier(
                        member.in().file(), member.method().span(), each))
                .toList();
        return modifiers.isEmpty()
                ? "Make " + member.in().type().name() + " an ordinary class that is not final."
                : "Remove " + String.join(" and ", modifiers) + " from " + name + ".";
    }

    /** The fix for a change to an immutable entity. */
    public static String storeChange(FencedTable table) {
        return table.hasEpochColumn()
                ? "To let requests edit it, replace @Immutable with @DynamicUpdate, and leave " + table.epochColumn()
                        + " unmapped or read-only."
                : MUTABLE;
    }

    public static String updateDynamically(Entity entity) {
        return "Annotate " + entity.in().type().name() + " with @DynamicUpdate.";
    }

    /** The fix for entities that may write their epoch column. */
    public static String mapEpoch(FencedTable table, List<Entity> entities) {
        return "Map " + table.epochColumn()
                + table.sequenceColumn().map(each -> " and " + each).orElse("")
                + " with @Column(insertable = false, updatable = false)."
                + entities.stream()
                        .filter(each -> each.tracked() && !FencedEntities.updatesDynamically(each))
                        .map(each -> " " + updateDynamically(each))
                        .collect(Collectors.joining());
    }

    public static String markMethod(FencedTable table) {
        return "Annotate the method with @FencedWrite(\"" + table.name() + "\"). Its callers are then checked.";
    }
}
