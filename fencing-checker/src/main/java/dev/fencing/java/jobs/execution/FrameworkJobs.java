package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Method;

/** Whether a program declares a timer or a listener for a framework. Finding that out reads no method's body. */
public record FrameworkJobs(boolean exist) {

    public static FrameworkJobs in(ProgramIndex module) {
        return module.shared(
                FrameworkJobs.class,
                "",
                () -> new FrameworkJobs(module.allTypes()
                        .anyMatch(in -> in.type().methods().stream().anyMatch(each -> isJob(in, each)))));
    }

    private static boolean isJob(Known in, Method method) {
        return Names.hasAnnotation(method.annotations(), BackgroundWork::isSchedule)
                || Names.hasAnnotation(method.annotations(), BackgroundWork::isListener)
                || in.type().supertypes().stream()
                        .anyMatch(type -> BackgroundWork.isJobMethod(Names.simple(type.name()), method.name()));
    }
}
