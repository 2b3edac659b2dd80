package dev.fencing.runtime.spring;

import dev.fencing.runtime.internal.jdbc.Identifier;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.ClassUtils;

/**
 * Finds out whether a non-job writer's tables can have guards, which one with {@code requestsMayWrite} cannot. Any
 * class may declare a table, so this reads all class files of the application. It serves only a rare warning.
 */
final class GuardedTables {

    private static final String FENCED_TABLE = "dev.fencing.annotations.FencedTable";

    private GuardedTables() {}

    /** A table whose declaration is not found may have guards. */
    static boolean mayBeWrittenBy(Class<?> writer, @Nullable BeanDefinitionRegistry beans) {
        try {
            Set<String> tables = NonJobMethods.tables(writer).collect(Collectors.toCollection(HashSet::new));
            String pattern = "classpath*:" + applicationPackage(writer, beans).replace('.', '/') + "/**/*.class";
            for (Resource file :
                    new PathMatchingResourcePatternResolver(writer.getClassLoader()).getResources(pattern)) {
                admittingRequests(new ClassReader(file.getContentAsByteArray()))
                        .forEach(open -> tables.removeIf(table -> areSame(table, open)));
            }
            return !tables.isEmpty();
        } catch (IOException | IllegalArgumentException unreadable) {
            return true;
        }
    }

    /** Returns the outermost package around the writer that has a bean, which is usually the application's class. */
    private static String applicationPackage(Class<?> writer, @Nullable BeanDefinitionRegistry beans) {
        String outermost = writer.getPackageName();
        if (beans != null) {
            for (String name : beans.getBeanDefinitionNames()) {
                String type = beans.getBeanDefinition(name).getBeanClassName();
                if (type != null && outermost.startsWith(ClassUtils.getPackageName(type) + ".")) {
                    outermost = ClassUtils.getPackageName(type);
                }
            }
        }
        return outermost;
    }

    private static List<String> admittingRequests(ClassReader file) {
        List<StoredAnnotation> annotations = StoredAnnotation.allIn(file);
        // A declaration without a name has that of the entity's mapping, or else that of its class.
        String mapped = Stream.of("jakarta.persistence.Table", "jakarta.persistence.Entity")
                .flatMap(mapping ->
                        annotations.stream().filter(each -> each.type().equals(mapping)))
                .flatMap(mapping -> mapping.values("name").stream())
                .findFirst()
                .orElse(ClassUtils.getShortName(file.getClassName().replace('/', '.')));
        return annotations.stream()
                .filter(each -> each.type().equals(FENCED_TABLE) && each.isTrue("requestsMayWrite"))
                .map(table -> table.values("value").stream().findFirst().orElse(mapped))
                .toList();
    }

    private static boolean areSame(String one, String other) {
        boolean haveSchemas = one.contains(".") && other.contains(".");
        return haveSchemas ? one.equalsIgnoreCase(other) : key(one).equals(key(other));
    }

    /** Leaves out the schema, and what naming strategies change. */
    private static String key(String table) {
        return Identifier.unquoted(table.substring(table.lastIndexOf('.') + 1))
                .replace("_", "")
                .toLowerCase(Locale.ROOT);
    }
}
