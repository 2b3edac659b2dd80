package dev.fencing.maven;

import dev.fencing.run.config.ConfigurationException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.maven.model.Build;
import org.apache.maven.model.Resource;

/**
 * Reads the {@code <source>} elements of Maven 4 for the main code. The model of Maven 3, against which the plugin is
 * compiled, does not show them, so this uses reflection.
 */
final class SourceElements {

    private static final String RESOURCES = "resources";

    private SourceElements() {}

    /** Returns the resources, as {@code <resource>} elements would describe them. */
    static List<Resource> resources(Build build) {
        return enabled(build)
                .filter(each -> language(each).equals(RESOURCES))
                .map(SourceElements::resource)
                .toList();
    }

    /** Returns the folders of all other languages. */
    static List<String> code(Build build) {
        return enabled(build)
                .filter(each -> !language(each).equals(RESOURCES))
                .map(SourceElements::directory)
                .toList();
    }

    private static Stream<?> enabled(Build build) {
        return get(build, "getDelegate").stream()
                .flatMap(model -> list(model, "getSources").stream())
                .filter(each -> !text(each, "isEnabled", "true").equals("false")
                        && text(each, "getScope", "main").equals("main"));
    }

    private static Resource resource(Object source) {
        Resource resource = new Resource();
        resource.setDirectory(directory(source));
        resource.setTargetPath(text(source, "getTargetPath", ""));
        resource.setFiltering(text(source, "isStringFiltering", "false"));
        List<String> includes =
                list(source, "getIncludes").stream().map(Object::toString).toList();
        // A pattern in another syntax, such as regex:, must not hide a file.
        resource.setIncludes(includes.stream().anyMatch(each -> each.contains(":")) ? List.of() : includes);
        resource.setExcludes(
                list(source, "getExcludes").stream().map(Object::toString).toList());
        return resource;
    }

    private static String directory(Object source) {
        return text(source, "getDirectory", "src/" + text(source, "getModule", ".") + "/main/" + language(source));
    }

    private static String language(Object source) {
        return text(source, "getLang", "java");
    }

    private static String text(Object element, String getter, String otherwise) {
        return get(element, getter)
                .map(Object::toString)
                .filter(value -> !value.isBlank())
                .orElse(otherwise);
    }

    private static List<?> list(Object element, String getter) {
        return get(element, getter).orElse(null) instanceof List<?> all ? all : List.of();
    }

    private static Optional<Object> get(Object element, String getter) {
        try {
            return Optional.ofNullable(element.getClass().getMethod(getter).invoke(element));
        } catch (NoSuchMethodException olderMaven) {
            return Optional.empty();
        } catch (ReflectiveOperationException refused) {
            throw new ConfigurationException("Cannot read the <sources> of the POM (" + refused
                    + "): please report this with your version of Maven.");
        }
    }
}
