package dev.fencing.run.migration;

import dev.fencing.report.Printable;
import dev.fencing.run.check.read.Build;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.FrontEnd;
import dev.fencing.run.migration.TargetChoice.Candidate;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides which tables lose their guards: those that the user names, and those that nothing declares although
 * everything that could declare them was read.
 */
final class GuardRemovals {

    private static final int MAX_SHOWN = 3;

    private final MigrationOptions options;
    private final UnreadDeclarations unread;
    private final FrontEnd frontEnd;
    private final List<String> leftOut;
    private final Map<String, List<TableName>> declaredByGroup = new HashMap<>();
    private final Set<TableName> kept = new HashSet<>();

    GuardRemovals(Build build, MigrationOptions options) {
        this.options = options;
        this.unread = new UnreadDeclarations(build);
        this.frontEnd = build.modules().get(0).config().frontEnd();
        this.leftOut = new ArrayList<>(options.leftOut());
        for (LoadedModule module : build.modules()) {
            String group = module.module().tableGroup();
            if (build.inGroup(group).stream().anyMatch(each -> each.module().checked())) {
                declaredByGroup
                        .computeIfAbsent(group, key -> new ArrayList<>())
                        .addAll(build.declarations(module).names());
                if (!module.module().checked() && !module.inputs().sources().isEmpty()) {
                    leftOut.add("the libraries of the unchecked module "
                            + module.module().name());
                }
            }
        }
    }

    /**
     * Looks at the guards of all places, and returns a warning for each undeclared table that keeps them.
     *
     * @throws ConfigurationException if a named table cannot lose guards, an input is broken, or nothing is left to do
     */
    List<String> decide(List<Candidate> targets, List<Candidate> abandoned) {
        List<TableName> undeclared = Stream.concat(targets.stream(), abandoned.stream())
                .flatMap(place ->
                        TargetChoice.guarded(place.applied("")).stream().filter(gone(place)))
                .distinct()
                .toList();
        for (TableName named : options.removed()) {
            if (undeclared.stream().noneMatch(named::matches)) {
                throw MigrationOptions.unguarded(named.toString());
            }
        }
        List<String> warnings = new ArrayList<>();
        for (TableName table : undeclared) {
            if (options.removed().stream().noneMatch(table::matches)) {
                reasonToKeep(table, targets.isEmpty()).ifPresent(reason -> {
                    kept.add(table);
                    warnings.add(reason);
                });
            }
        }
        boolean isBroken = unread.inInputs().isPresent() && options.removed().isEmpty();
        if (!kept.isEmpty() && (isBroken || (targets.isEmpty() && kept.containsAll(undeclared)))) {
            throw new ConfigurationException(Printable.clean(String.join(" ", warnings) + " Nothing was written."));
        }
        return warnings;
    }

    /** Returns whether a table may lose the guards that it has in a place. */
    Predicate<TableName> gone(Candidate place) {
        List<TableName> declared =
                declaredByGroup.getOrDefault(place.in().module().module().tableGroup(), List.of());
        return table ->
                kept.stream().noneMatch(table::matches) && declared.stream().noneMatch(table::matches);
    }

    /** @param declaresNothing whether no table is declared, so that no table option in a build file has been applied */
    private Optional<String> reasonToKeep(TableName table, boolean declaresNothing) {
        Pattern name = Pattern.compile("(?i)(?<![\\w-])" + Pattern.quote(table.name()) + "(?![\\w-])");
        List<String> places = Stream.of(
                        unread.inInputs().stream(),
                        leftOut.stream(),
                        unread
                                .elsewhere(text ->
                                        declaresNothing || name.matcher(text).find())
                                .stream())
                .flatMap(each -> each)
                .distinct()
                .toList();
        if (places.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("The guards of " + table
                + " are kept. No declaration of it was found, but this run has not read "
                + String.join(", ", places.subList(0, Math.min(MAX_SHOWN, places.size())))
                + (places.size() > MAX_SHOWN ? " and more" : "")
                + ". Correct or include what is missing. If the table is no longer fenced, add "
                + frontEnd.argument(FrontEnd.Option.REMOVE_GUARDS) + "=" + table + ".");
    }
}
