package dev.fencing.maven;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.maven.execution.BuildFailure;
import org.apache.maven.execution.BuildSuccess;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.lifecycle.LifecycleExecutionException;
import org.apache.maven.project.MavenProject;

/**
 * Holds the checks of modules back until all Kotlin code of the build is compiled, because that code can declare their
 * tables and call them. Also makes up for the modules in which Maven has not run the goal, as when a build cache
 * restores them. The state has only types of the JDK and Maven, since modules can load this class separately.
 */
final class WaitingChecks {

    private final MavenSession session;
    private final ModuleGoals goals;
    private final Function<MavenProject, Optional<String>> checkOf;

    /** The modules that have had their turn. */
    private final Set<MavenProject> asked;

    /** The modules with Kotlin code whose turn is still to come. Also the lock. */
    private final Set<MavenProject> uncompiled;

    /** The checks, in the order of the build. Each returns why it has failed. */
    private final Map<MavenProject, List<Supplier<Optional<String>>>> waiting;

    /** @param checkOf checks a module that Maven has passed over, and returns why it fails */
    WaitingChecks(ModuleGoals goals, Function<MavenProject, Optional<String>> checkOf) {
        this.session = goals.session();
        this.goals = goals;
        this.checkOf = checkOf;
        List<String> key = List.of(
                goals.execution().getVersion(),
                goals.execution().getGoal(),
                String.valueOf(goals.execution().getLifecyclePhase()));
        this.waiting = SessionState.of(session, List.of("waiting", key), LinkedHashMap::new);
        this.asked = SessionState.of(session, List.of("asked", key), HashSet::new);
        this.uncompiled = SessionState.of(session, List.of("uncompiled", key), () -> withKotlin(goals));
    }

    /** Notes that a module has been compiled, and returns whether its check has to wait for other modules. */
    boolean postpone(MavenProject module, Supplier<Optional<String>> check) {
        synchronized (uncompiled) {
            if (asked.isEmpty()) {
                SessionState.atEnd(session, this::runForgotten);
            }
            asked.add(module);
            uncompiled.remove(module);
            uncompiled.removeIf(this::isBuilt);
            if (uncompiled.isEmpty()) {
                return false;
            }
            waiting.computeIfAbsent(module, key -> new ArrayList<>()).add(check);
            return true;
        }
    }

    /** Runs the checks that have waited or were passed over, and returns the names of the modules that fail. */
    List<String> run() {
        Map<MavenProject, List<Supplier<Optional<String>>>> due;
        synchronized (uncompiled) {
            due = new LinkedHashMap<>(waiting);
            waiting.clear();
            for (MavenProject module : session.getProjects()) {
                if (isBuilt(module) && goals.runsIn(module) && asked.add(module)) {
                    due.put(module, List.of(() -> checkOf.apply(module)));
                }
            }
        }
        List<String> failed = new ArrayList<>();
        due.forEach((module, checks) -> checks.forEach(check -> check.get().ifPresent(reason -> {
            // Maven then shows this module as failed, and advises to resume the build from it.
            Exception failure = new LifecycleExecutionException(
                    "Fencing's check of " + module.getArtifactId() + " has failed: " + reason, module);
            session.getResult().addException(failure);
            session.getResult().addBuildSummary(new BuildFailure(module, 0, failure));
            failed.add(module.getArtifactId());
        })));
        return failed;
    }

    private boolean isBuilt(MavenProject module) {
        return session.getResult().getBuildSummary(module) instanceof BuildSuccess;
    }

    /** The last modules may not run the goal although their POMs say so. */
    private void runForgotten() {
        if (!session.getResult().hasExceptions()) {
            run();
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
