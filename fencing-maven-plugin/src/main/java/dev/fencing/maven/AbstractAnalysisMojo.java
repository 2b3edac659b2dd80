package dev.fencing.maven;

import dev.fencing.process.RequestRunner;
import org.apache.maven.plugins.annotations.Parameter;

/** A goal that analyses all Java sources, which is worth a process of its own. */
abstract class AbstractAnalysisMojo extends AbstractFencingMojo {

    /** Whether to analyse the build in a separate, faster JVM. The first module that runs a goal decides for all. */
    @Parameter(property = "fencing.fork", defaultValue = "true")
    private boolean fork;

    @Override
    final RequestRunner analysis() {
        return AnalysisJvm.of(session(), plugin(), fork, getLog());
    }
}
