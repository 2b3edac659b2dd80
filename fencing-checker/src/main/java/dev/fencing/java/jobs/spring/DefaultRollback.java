package dev.fencing.java.jobs.spring;

import dev.fencing.java.libraries.SpringTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Annotation;
import java.util.List;

/**
 * Reads {@code @EnableTransactionManagement(rollbackOn = ALL_EXCEPTIONS)}.
 *
 * <pre>{@code
 * invoices.insert(job);
 * if (jobs.complete(job) == 0) throw new IOException("lost");   // rolls back only with that setting
 * }</pre>
 *
 * <p>The setting helps a proof, so it counts only on an unconditional configuration that every application scans, and
 * only if nothing in the sources contradicts it.
 *
 * @param coversAll whether {@code @Transactional} rolls back on checked exceptions, in every application of the sources
 */
record DefaultRollback(boolean coversAll) {

    private static final String ENABLE = "EnableTransactionManagement";
    private static final String APPLICATION = "SpringBootApplication";

    static DefaultRollback of(CallGraph graph) {
        ProgramIndex module = graph.module();
        return module.shared(DefaultRollback.class, "", () -> new DefaultRollback(coversAll(module)));
    }

    private static boolean coversAll(ProgramIndex module) {
        List<Known> settings = annotated(module, ENABLE);
        List<Known> applications = annotated(module, APPLICATION);
        return settings.stream()
                        .flatMap(in -> in.type().annotations().stream())
                        .filter(each -> each.is(ENABLE))
                        .allMatch(
                                each -> Attribute.constants(each, "rollbackOn").equals(List.of("ALL_EXCEPTIONS")))
                && settings.stream()
                        .anyMatch(in -> isUnconditional(module, in)
                                && applications.stream().allMatch(application -> scans(module, application, in)))
                && module.files().stream()
                        .noneMatch(file -> SourceText.contains(file, SpringTransactions.ROLLBACK_RULES));
    }

    private static List<Known> annotated(ProgramIndex module, String annotation) {
        return module.allTypes()
                .filter(in -> in.type().annotations().stream().anyMatch(each -> each.is(annotation)))
                .toList();
    }

    /** Any further annotation may be a profile or a condition. */
    private static boolean isUnconditional(ProgramIndex module, Known in) {
        List<Annotation> annotations = in.type().annotations();
        boolean isConfiguration =
                annotations.stream().anyMatch(each -> each.is("Configuration") || each.is(APPLICATION));
        return isConfiguration
                && module.withEnclosing(in).size() == 1
                && !in.isAbstract()
                && annotations.stream()
                        .allMatch(each -> SpringTransactions.isUnconditional(module.qualified(each.type(), in)));
    }

    private static boolean scans(ProgramIndex module, Known application, Known setting) {
        String root = Names.parent(application.type().qualifiedName());
        boolean isBelowRoot = setting.type().qualifiedName().startsWith(root + ".");
        boolean hasDefaultScan = application.type().annotations().stream()
                .noneMatch(each -> each.is("ComponentScan")
                        || (each.is(APPLICATION) && !each.values().isEmpty()));
        return application.isSame(setting)
                || (module.runTogether(application, setting) && isBelowRoot && hasDefaultScan);
    }
}
