package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.Frameworks;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.scope.SourceText;

/**
 * Finds code that runs without Spring, where {@code @FencedJob} does nothing. That a module lacks Spring does not show
 * this, because a Spring application may use it as a library.
 */
public final class SpringPresence {

    private final ProgramIndex module;
    private final boolean isOtherApplication;

    private SpringPresence(ProgramIndex module) {
        this.module = module;
        this.isOtherApplication =
                module.files().stream().noneMatch(file -> SourceText.contains(file, Frameworks.SPRING))
                        && !module.classPath().exists(Frameworks.SPRING_AOP)
                        && (usesOtherContainer() || hasMainMethod());
    }

    public static SpringPresence of(CallGraph graph) {
        return graph.module().shared(SpringPresence.class, "", () -> new SpringPresence(graph.module()));
    }

    /** Whether the member belongs to an application without Spring, or another container's scheduler calls it. */
    public boolean isAbsent(Member member) {
        return isOtherApplication
                || member.method().annotations().stream()
                        .anyMatch(each -> BackgroundWork.isSchedule(Names.simple(each.type()))
                                && Frameworks.isOtherContainer(module.qualified(each.type(), member.in())));
    }

    private boolean usesOtherContainer() {
        return module.files().stream()
                .flatMap(file -> file.imports().stream())
                .anyMatch(each -> Frameworks.isOtherContainer(each.name() + "."));
    }

    private boolean hasMainMethod() {
        return module.allTypes()
                .flatMap(in -> in.type().methods().stream())
                .anyMatch(method -> method.name().equals("main") && method.isVoid());
    }
}
