package dev.fencing.run.check.read;

import dev.fencing.input.java.SharedTrees;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.sql.tables.DeclarationException;
import dev.fencing.sql.tables.Declarations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Divides the modules of a build into programs. Usually all modules that are connected by dependencies form one. A
 * module goes into another if it is judged by other rules, or if it has classes with the names of others.
 */
record Programs(ModuleRelations relations) {

    /** A program under construction. */
    private record Draft(List<LoadedModule> own, Set<LoadedModule> read) {}

    /** Returns programs such that each module is an own module of exactly one. */
    static List<Program> of(List<LoadedModule> modules, Function<String, DeclaredNames> names) {
        return new Programs(new ModuleRelations(modules)).divide(modules, names);
    }

    private List<Program> divide(List<LoadedModule> modules, Function<String, DeclaredNames> names) {
        List<Draft> drafts = new ArrayList<>();
        // The largest application comes first, so that shared modules are judged together with it.
        List<LoadedModule> ordered = modules.stream()
                .sorted(Comparator.comparingInt(
                                (LoadedModule each) -> -relations.withUsed(each).size())
                        .thenComparing(LoadedModule::name))
                .toList();
        for (LoadedModule module : ordered) {
            Draft draft = drafts.stream()
                    .filter(each -> accepts(each, module))
                    .findFirst()
                    .orElseGet(() -> new Draft(new ArrayList<>(), new LinkedHashSet<>()));
            if (draft.own().isEmpty()) {
                drafts.add(draft);
            }
            draft.own().add(module);
            draft.read().addAll(relations.withUsed(module));
        }
        for (Draft draft : drafts) {
            // A module that is judged in another program may still call this one, or implement its interfaces.
            for (LoadedModule module : ordered) {
                if (!draft.read().contains(module) && mayRead(draft, module)) {
                    draft.read().addAll(relations.withUsed(module));
                }
            }
        }
        SharedTrees trees = new SharedTrees();
        return drafts.stream()
                .map(draft -> new Program(
                        draft.own(),
                        List.copyOf(draft.read()),
                        relations,
                        names.apply(draft.own().get(0).module().tableGroup()),
                        trees))
                .toList();
    }

    private boolean accepts(Draft draft, LoadedModule module) {
        return !relations.servesTests(draft.own().get(0))
                && draft.own().stream().allMatch(each -> haveSameRules(each, module))
                && mayRead(draft, module);
    }

    private boolean mayRead(Draft draft, LoadedModule module) {
        LoadedModule first = draft.own().get(0);
        return first.module().tableGroup().equals(module.module().tableGroup())
                && relations.connectedTo(first).contains(module)
                && !relations.servesTests(module)
                && !relations.servesTests(first)
                && !hasNamesakes(draft.read(), relations.withUsed(module));
    }

    /** A finding must not move to a module that has turned its rule off, or whose paths start at another root. */
    private static boolean haveSameRules(LoadedModule one, LoadedModule other) {
        CheckConfig first = one.config();
        CheckConfig second = other.config();
        return first.root().equals(second.root())
                && first.dialect().equals(second.dialect())
                && first.controls().severities().equals(second.controls().severities())
                && agree(configured(one), configured(other));
    }

    private static Declarations configured(LoadedModule module) {
        Declarations own = module.options();
        return own.and(module.config().declaring().configured().without(own));
    }

    private static boolean agree(Declarations one, Declarations other) {
        try {
            one.and(other);
            return true;
        } catch (DeclarationException conflict) {
            return false;
        }
    }

    /** Namesakes that are on one class path anyway do not count. */
    private static boolean hasNamesakes(Set<LoadedModule> known, Set<LoadedModule> added) {
        return added.stream()
                .filter(each -> !known.contains(each))
                .anyMatch(each -> known.stream()
                        .filter(other -> !added.contains(other))
                        .anyMatch(other -> hasNamesakes(each.classes(), other.classes())));
    }

    private static boolean hasNamesakes(Map<String, Path> one, Map<String, Path> other) {
        return !Collections.disjoint(one.keySet(), other.keySet())
                && one.entrySet().stream()
                        .anyMatch(each -> !other.getOrDefault(each.getKey(), each.getValue())
                                .equals(each.getValue()));
    }
}
