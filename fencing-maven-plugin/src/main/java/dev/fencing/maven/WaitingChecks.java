package dev.fencing.maven;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.project.MavenProject;

/**
 * Holds the checks of modules back until all Kotlin code of the build is compiled, because that code can declare their
 * tables and call them. The state has only types of the JDK and Maven, since modules can load this class separately.
 */
final class WaitingChecks {

    private final MavenSession session;

    /** The modules with Kotlin code whose turn is still to come. Also the lock. */
    private final Set<MavenProject> uncompiled;

    /** Each returns why it has failed. */
    private final List<Supplier<Optional<String>>> waiting;

    WaitingChecks(ModuleGoals goals) {
        this.session = goals.session();
        List<String> key = List.of(
                goals.execution().getVersion(),
                goals.execution().getGoal(),
                String.valueOf(goals.execution().getLifecyclePhase()));
        this.waiting = SessionState.of(session, List.of("waiting", key), ArrayList::new);
        this.uncompiled = SessionState.of(session, List.of("uncompiled", key), () -> withKotlin(goals));
    }

    /** Notes that a module has been compiled, and returns whether its check has to wait for other modules. */
    boolean postpone(MavenProject module, Supplier<Optional<String>> check) {
        synchronized (uncompiled) {
            uncompiled.remove(module);
            if (uncompiled.isEmpty()) {
                return false;
            } else if (waiting.isEmpty()) {
                SessionState.atEnd(session, this::runForgotten);
            }
            waiting.add(check);
            return true;
        }
    }

    /** Runs the checks that have waited, and returns their failures. */
    List<String> run() {
        List<Supplier<Optional<String>>> due;
        synchronized (uncompiled) {
            due = List.copyOf(waiting);
            waiting.clear();
        }
        return due.stream().flatMap(check -> check.get().stream()).toList();
    }

    /** A module can skip the goal although its POM does not say so, for example when a build cache restores it. */
    private void runForgotten() {
        List<String> failures = session.getResult().hasExceptions() ? List.of() : run();
        if (!failures.isEmpty()) {
            session.getResult().addException(new MojoFailureException(String.join("; ", failures)));
        }
    }

    private static Set<MavenProject> withKotlin(ModuleGoals goals) {
        Set<MavenProject> modules = new HashSet<>();
        for (MavenProject module : goals.session().getProjects()) {
            ModulePom pom = new ModulePom(module);
            if (pom.compilesKotlin()
                    && goals.runsIn(module)
                    && !pom.isSkipped(goals.session().getUserProperties())) {
                modules.add(module);
            }
        }
        return modules;
    }
}
