package dev.fencing.maven;

import dev.fencing.process.Request;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.plugins.annotations.Mojo;

/**
 * Shows the jobs and listeners of the build, the tables that they write, and which need a fence. It needs no annotation
 * or option, and writes only {@code target/fencing/survey.html}.
 */
@Mojo(name = "survey", threadSafe = true, requiresProject = false)
final class SurveyMojo extends AbstractAnalysisMojo {
    @Override
    void run(List<AbstractFencingMojo> goals) {
        analysis()
                .run(
                        new Request.WriteSurvey(
                                build(goals, false),
                                ProjectLayout.title(project()),
                                Path.of(session().getExecutionRootDirectory(), "target", "fencing", "survey.html")),
                        getLog()::info);
    }
}
