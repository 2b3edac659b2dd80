package dev.fencing.sqlrules.context;

import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The declared tables, indexed by name. */
public final class DeclaredTables {

    private final Declarations declarations;
    private final List<DeclaredTable> all = new ArrayList<>();
    private final Map<String, List<DeclaredTable>> byName = new HashMap<>();

    private final Set<String> claimTableNames;

    public DeclaredTables(Declarations declarations) {
        this.declarations = declarations;
        this.claimTableNames = declarations.claims().stream()
                .map(table -> table.name().name())
                .collect(Collectors.toUnmodifiableSet());
        declarations.fenced().forEach(table -> all.add(new DeclaredTable.Fenced(table)));
        declarations.claims().forEach(table -> all.add(new DeclaredTable.Claims(table)));
        all.forEach(table -> byName.computeIfAbsent(table.name().name(), name -> new ArrayList<>(1))
                .add(table));
        all.forEach(table -> declarations.aliases(table.name()).stream()
                .filter(alias -> byName.getOrDefault(alias, List.of()).stream()
                        .noneMatch(other -> other.name().name().equals(alias)))
                .forEach(alias -> byName.computeIfAbsent(alias, name -> new ArrayList<>(1))
                        .add(table)));
    }

    public Declarations declarations() {
        return declarations;
    }

    public List<DeclaredTable> all() {
        return all;
    }

    /** Returns the table names and their aliases in lower case, without schemas. */
    public Set<String> names() {
        return byName.keySet();
    }

    /** Returns the names of the claim tables, without schemas. */
    public Set<String> claimTableNames() {
        return claimTableNames;
    }

    /** Returns the declared tables that a name in a statement may refer to. */
    public List<DeclaredTable> named(TableName written) {
        List<DeclaredTable> same = byName.getOrDefault(written.name(), List.of());
        return same.isEmpty()
                ? same
                : same.stream()
                        .filter(table -> declarations.isNamed(table.name(), written))
                        .toList();
    }

    /**
     * Returns the declared tables that a name computed at run time may refer to. For example, {@code "stock_" + region}
     * may refer to every table whose name starts with {@code stock_}.
     */
    public List<DeclaredTable> possible(Target.Name.Partial partial) {
        return all.stream()
                .filter(table -> isPossible(table.name().name(), partial))
                .toList();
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
