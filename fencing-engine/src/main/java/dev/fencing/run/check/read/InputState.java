package dev.fencing.run.check.read;

import dev.fencing.input.Inputs;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.sqlrules.check.UnreadPart;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the check of a module depends on, in a form that is small enough to keep while the build runs.
 *
 * @param texts the hash of each file, by its path
 * @param sql the hashes of the migrations and scripts after their placeholders were replaced
 */
public record InputState(List<Object> options, Map<String, Integer> texts, List<Integer> sql, Set<Path> libraries) {

    public static final InputState UNKNOWN = new InputState(List.of(), Map.of(), List.of(), Set.of());

    /** Reads a module's files again. The statements of its mappers take long, and follow from their texts. */
    public static InputState now(CheckConfig config) {
        return of(config, LoadedModule.read(config, false));
    }

    public static InputState of(CheckConfig config, Inputs inputs) {
        Map<String, Integer> texts = new HashMap<>();
        inputs.unread().stream().map(UnreadPart::path).forEach(path -> texts.put(path, 0));
        inputs.texts().forEach((path, text) -> texts.put(path, text.hashCode()));
        return new InputState(
                List.of(
                        config.tables(),
                        config.claimTables(),
                        config.migrations(),
                        config.mappers(),
                        config.sources(),
                        config.dialect(),
                        config.declaring().drivers(),
                        config.baseline(),
                        config.allowEmpty(),
                        config.controls(),
                        config.declaring().configured(),
                        config.declaring().unresolved()),
                texts,
                inputs.sql().map(each -> each.text().text().hashCode()).toList(),
                Set.copyOf(config.declaring().others()));
    }

    /** Whether a check of this state says all that a check of a later one would. */
    public boolean covers(InputState later) {
        return options.equals(later.options)
                && texts.equals(later.texts)
                && sql.equals(later.sql)
                && libraries.containsAll(later.libraries);
    }
}
