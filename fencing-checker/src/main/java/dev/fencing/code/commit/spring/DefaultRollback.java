package dev.fencing.code.commit.spring;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.library.SpringTransactions;
import dev.fencing.code.models.mapping.Attribute;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.scope.SourceText;
import dev.fencing.code.tree.Annotation;
import java.util.List;

/**
 * Reads {@code @EnableTransactionManagement(rollbackOn = ALL_EXCEPTIONS)}.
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
        return module.withEnclosing(in).size() == 1
                && !in.isAbstract()
                && annotations.stream().anyMatch(each -> each.is("Configuration") || each.is(APPLICATION))
                && annotations.stream()
                        .allMatch(each -> SpringTransactions.isUnconditional(module.qualified(each.type(), in)));
    }

    private static boolean scans(ProgramIndex module, Known application, Known setting) {
        String root = Names.parent(application.type().qualifiedName());
        return application.isSame(setting)
                || (module.runTogether(application, setting)
                        && setting.type().qualifiedName().startsWith(root + ".")
                        && application.type().annotations().stream()
                                .noneMatch(each -> each.is("ComponentScan")
                                        || (each.is(APPLICATION)
                                                && !each.values().isEmpty())));
    }
}
