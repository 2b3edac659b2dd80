package dev.fencing.run.migration;

import dev.fencing.finding.Finding;
import dev.fencing.report.Printable;
import dev.fencing.run.check.complete.ForeignDeclarations;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.FrontEnd;
import dev.fencing.run.migration.TargetChoice.Loaded;
import dev.fencing.sqlrules.check.UnreadPart;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Refuses to write a migration if a file on which it depends cannot be read. */
final class ReadableInputs {

    private static final Pattern MAPPER = Pattern.compile("<(?:mapper|sqlMap|entity-mappings|hibernate-mapping)\\b");

    private ReadableInputs() {}

    static void require(List<Loaded> modules, MigrationNotes notes) {
        modules.forEach(ReadableInputs::requireReadableSettings);
        modules.forEach(ReadableInputs::requireReadableMigrations);
        modules.forEach(module -> noteUnreadDeclarations(module, notes));
    }

    /** Such a file may set the location, the schema or the lease table. */
    private static void requireReadableSettings(Loaded module) {
        List<String> unreadable = module.inputs().names().unreadable();
        if (!unreadable.isEmpty()) {
            throw new ConfigurationException("The migration depends on the application's configuration, which cannot be"
                    + " read. Correct the syntax at " + unreadable.get(0) + ". Nothing was written.");
        }
    }

    /** Such a file may create a declared table, or its guards. Mappers create neither. */
    private static void requireReadableMigrations(Loaded module) {
        Set<String> excluded = module.module().overrides().excludedPaths();
        for (UnreadPart part : module.inputs().unread()) {
            String text = module.inputs().texts().getOrDefault(part.path(), "");
            if (part.kind() == UnreadPart.Kind.CORRUPT
                    && !excluded.contains(part.path())
                    && !MAPPER.matcher(text).find()) {
                long line = 1
                        + text.chars()
                                .limit(part.start())
                                .filter(c -> c == '\n')
                                .count();
                throw new ConfigurationException(Printable.clean(part.path() + ":" + line + ": "
                        + part.reason().replaceFirst("\\.?$", ".") + " " + part.remedy() + " Nothing was written."));
            }
        }
    }

    /** A table that is declared in Groovy gets no guards. One in uncompiled Kotlin would lose those that it has. */
    private static void noteUnreadDeclarations(Loaded module, MigrationNotes notes) {
        FrontEnd frontEnd = module.config().frontEnd();
        for (Finding finding : ForeignDeclarations.in(module.inputs(), module.declarations(), frontEnd)
                .findings()) {
            String text = finding.path() + ": " + finding.message()
                    + finding.remedy().map(remedy -> " " + remedy).orElse("");
            if (finding.path().endsWith(".kt")) {
                throw new ConfigurationException(Printable.clean(text + " Nothing was written."));
            }
            notes.steps().add(text);
        }
    }
}
