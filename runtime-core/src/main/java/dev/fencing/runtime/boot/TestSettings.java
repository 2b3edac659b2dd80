package dev.fencing.runtime.boot;

import dev.fencing.runtime.internal.startup.TestRunners;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginProvider;
import org.springframework.boot.origin.OriginTrackedResource;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ClassPathResource;

/** Reads {@code fencing.test.allow-fixtures}, and decides whether this start may have it. */
final class TestSettings {

    private static final String ALLOW_FIXTURES = "fencing.test.allow-fixtures";

    /**
     * Patterns of the folders where build tools and IDEs put the files of {@code src/test/resources}. None is packaged.
     */
    private static final List<String> TEST_OUTPUT = List.of(
            "test-classes", // Maven, and every IDE in a Maven project
            "build/resources/test", // Gradle
            "bin/test", // Eclipse and VS Code in a Gradle project
            "out/test/[^/]+", // IntelliJ: resources, or the name of a module
            "build/test/classes"); // NetBeans

    private TestSettings() {}

    static boolean allowFixtures(Environment environment) {
        return environment.getProperty(ALLOW_FIXTURES, Boolean.class, false);
    }

    /**
     * Whether fixtures are allowed, and rightly so. {@code spring-boot:test-run} and {@code bootTestRun} call an
     * ordinary main method, so only the file that sets the property tells them from a production start.
     */
    static boolean isTest(Environment environment) {
        return allowFixtures(environment) && (TestRunners.isCalledByTest() || isSetByTestResource(environment));
    }

    private static boolean isSetByTestResource(Environment environment) {
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            ConfigurationProperty property =
                    source.getConfigurationProperty(ConfigurationPropertyName.of(ALLOW_FIXTURES));
            if (property != null) {
                // Newer versions of Boot wrap the file's origin in that of its property source.
                Origin origin = property.getOrigin() instanceof OriginProvider wrapper
                        ? wrapper.getOrigin()
                        : property.getOrigin();
                return origin instanceof TextResourceOrigin text
                        && text.getResource() instanceof OriginTrackedResource tracked
                        && tracked.getResource() instanceof ClassPathResource file
                        && isTestOutput(file);
            }
        }
        return false;
    }

    private static boolean isTestOutput(ClassPathResource file) {
        try {
            String path = file.getFile().getPath().replace(File.separatorChar, '/');
            return TEST_OUTPUT.stream()
                    .anyMatch(folder -> path.matches(".*/" + folder + "/" + Pattern.quote(file.getPath())));
        } catch (IOException inJar) {
            return false;
        }
    }
}
