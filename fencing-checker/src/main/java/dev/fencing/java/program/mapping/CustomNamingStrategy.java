package dev.fencing.java.program.mapping;

import dev.fencing.java.libraries.EntityMapping;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.TableName;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Approximates a project's own naming strategy: it may remove or add each of its string literals as a prefix or suffix.
 */
final class CustomNamingStrategy {

    private static final Pattern PART = Pattern.compile("[A-Za-z]\\w{0,19}");
    private static final int MAX_NESTED_PARTS = 12;

    private final Set<String> parts = new LinkedHashSet<>();

    private CustomNamingStrategy() {}

    static CustomNamingStrategy of(ProgramIndex module) {
        return module.shared(CustomNamingStrategy.class, "", () -> in(module));
    }

    private static CustomNamingStrategy in(ProgramIndex module) {
        CustomNamingStrategy found = new CustomNamingStrategy();
        for (SourceFile file : module.files()) {
            boolean names = file.types().stream()
                    .flatMap(type -> module.withSupertypes(type.qualifiedName()).stream())
                    .anyMatch(EntityMapping::isNamingStrategy);
            if (names) {
                Trees.forEachExpression(file, found::read);
            }
        }
        return found;
    }

    private void read(Expression expression) {
        if (expression instanceof Expression.Text text
                && PART.matcher(text.text().text()).matches()
                && parts.size() < MAX_NESTED_PARTS) {
            parts.add(text.text().text().toLowerCase(Locale.ROOT));
        }
    }

    /** Returns the tables under every name that a strategy may give them. */
    List<TableName> appliedTo(List<TableName> tables) {
        Set<TableName> all = new LinkedHashSet<>(tables);
        for (TableName table : tables) {
            Set<String> stems = new LinkedHashSet<>(List.of(table.name()));
            parts.stream()
                    .filter(part -> table.name().endsWith(part))
                    .map(part -> table.name()
                            .substring(0, table.name().length() - part.length())
                            .replaceFirst("_$", ""))
                    .filter(stem -> !stem.isEmpty())
                    .forEach(stems::add);
            for (String stem : stems) {
                all.add(new TableName(table.schema(), stem));
                for (String part : parts) {
                    all.add(new TableName(table.schema(), part + stem));
                    all.add(new TableName(table.schema(), stem + part));
                }
            }
        }
        return List.copyOf(all);
    }
}
