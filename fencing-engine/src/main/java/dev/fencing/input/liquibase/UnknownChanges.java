package dev.fencing.input.liquibase;

import dev.fencing.input.file.Region;
import dev.fencing.input.format.DocumentNode;
import dev.fencing.sql.SqlText;
import dev.fencing.sqlrules.check.UnreadPart;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reports the Liquibase changes that cannot be analysed because their SQL is unknown: change types from extensions,
 * {@code executeCommand}, and a {@code customChange} whose Java source was not found.
 */
final class UnknownChanges {
    private static final Pattern TABLE = Pattern.compile("[\\p{L}\\p{N}_.]++");

    /**
     * Matches the attribute and element names, such as {@code className} or {@code sql}, which show that a change may
     * run code of its own and so may write any table.
     */
    private static final Pattern CODE = Pattern.compile("(?i)class(name)?|executable|.*(sql|script|path|file).*");

    private UnknownChanges() {}

    static UnreadPart describe(ChangeSet set, DocumentNode change) {
        Optional<String> type = className(change);
        String reason = type.map(name -> "The source of the " + change.name() + " " + name + " was not found.")
                .orElse("The change " + change.name() + " cannot be analysed.");
        String remedy = (type.isPresent()
                        ? "Add its folder to the checked files (in Maven, fencing.sources)"
                        : "Write it as SQL")
                + ".";
        Region region = set.region(change);
        UnreadPart part = region.unread(UnreadPart.Kind.EXECUTED, reason, remedy);
        List<String> tables = tables(set, change);
        if (tables.isEmpty() || !tables.stream().allMatch(TABLE.asMatchPredicate()) || hasCode(change)) {
            return part;
        }
        // The change's text is later searched for the names of protected tables. A name that comes from a property or a
        // YAML alias is not in that text, so it is appended.
        String written = part.content().toString();
        String others = tables.stream()
                .filter(table -> !written.contains(table))
                .map(" "::concat)
                .collect(Collectors.joining());
        return region.unread(UnreadPart.Kind.TARGETED, written + others, reason, remedy);
    }

    static Optional<String> className(DocumentNode change) {
        return change.value("class").or(() -> change.value("className"));
    }

    /**
     * Returns the table names in attributes such as {@code tableName} and {@code baseTableName}, on a Liquibase change
     * and its nested elements. Returns an empty list if the change element itself has no such attribute.
     */
    private static List<String> tables(ChangeSet set, DocumentNode change) {
        return change.attributes().keySet().stream().noneMatch(UnknownChanges::isTable)
                ? List.of()
                : change.descendants()
                        .flatMap(node -> node.attributes().entrySet().stream())
                        .filter(attribute -> isTable(attribute.getKey()))
                        .map(Map.Entry::getValue)
                        .map(set.properties()::expand)
                        .map(SqlText::text)
                        .map(String::strip)
                        .toList();
    }

    private static boolean isTable(String key) {
        return key.toLowerCase(Locale.ROOT).endsWith("tablename");
    }

    private static boolean hasCode(DocumentNode change) {
        return change.descendants()
                .anyMatch(node -> CODE.matcher(node.name()).matches()
                        || node.attributes().keySet().stream().anyMatch(CODE.asMatchPredicate()));
    }
}
