package dev.fencing.rule.context;

import dev.fencing.table.Declarations;
import dev.fencing.table.TableName;
import dev.fencing.write.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The declared tables, found by name in the same time however many there are. */
public final class DeclaredTables {

    private final Declarations declarations;
    private final List<DeclaredTable> all = new ArrayList<>();
    private final Map<String, List<DeclaredTable>> byName = new HashMap<>();

    private final Set<String> claimed;

    public DeclaredTables(Declarations declarations) {
        this.declarations = declarations;
        this.claimed = declarations.claims().stream()
                .map(table -> table.name().name())
                .collect(Collectors.toUnmodifiableSet());
        declarations.fenced().forEach(t -> all.add(new DeclaredTable.Fenced(t)));
        declarations.claims().forEach(t -> all.add(new DeclaredTable.Claims(t)));
        all.forEach(g ->
                byName.computeIfAbsent(g.name().name(), n -> new ArrayList<>(1)).add(g));
    }

    public Declarations declarations() {
        return declarations;
    }

    public List<DeclaredTable> all() {
        return all;
    }

    /** Their names without schemas, in lower case. */
    public Set<String> names() {
        return byName.keySet();
    }

    /** The names of the claim tables, without schemas. */
    public Set<String> claimed() {
        return claimed;
    }

    /** The declared tables that a statement may mean by a name; one can be fenced and the arbiter of others. */
    public List<DeclaredTable> named(TableName written) {
        List<DeclaredTable> same = byName.getOrDefault(written.name(), List.of());
        return same.isEmpty()
                ? same
                : same.stream().filter(g -> g.name().matches(written)).toList();
    }

    /** The declared tables that a name may mean of which only parts are known. */
    public List<DeclaredTable> possible(Target.Name.Partial partial) {
        return all.stream().filter(g -> isPossible(g.name().name(), partial)).toList();
    }

    private static boolean isPossible(String name, Target.Name.Partial partial) {
        int from = partial.prefix().length();
        int to = name.length() - partial.suffix().length();
        return from <= to
                && name.startsWith(partial.prefix())
                && name.endsWith(partial.suffix())
                && name.substring(from, to).contains(partial.middle());
    }
}
