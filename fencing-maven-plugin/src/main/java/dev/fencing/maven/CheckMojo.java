package dev.fencing.maven;

import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/**
 * Fails the build if a migration, mapper, SQL script or Java source has an unfenced write to a declared table. In a
 * project it searches the default locations. Without one, name the files and folders.
 */
@Mojo(name = "check", defaultPhase = LifecyclePhase.VERIFY, threadSafe = true, requiresProject = false)
@SuppressWarnings("NullAway.Init") // Maven fills the fields before it runs the goal.
final class CheckMojo extends AbstractCheckMojo {

    /** The least severe finding that fails the build: {@code error}, {@code warning}, or {@code never} for none. */
    @Parameter(property = "fencing.failOn", defaultValue = "error")
    private String failOn;

    @Override
    String failOn() {
        return failOn;
    }
}
