package dev.fencing.java.flow.models.orm;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Indirection;
import dev.fencing.finding.Rule;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.SpringData;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Cascade;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.mapping.FencedEntities;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.FencedTable;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the repositories through which Spring Data REST writes fenced tables. */
public record RestExports(ProgramIndex module, FencedEntities entities) {

    /**
     * Returns the findings to report at this type. A repository with {@code @RepositoryRestResource} is reported at
     * that annotation. Repositories that are exported by default are reported at the Spring application class, because
     * Spring Data REST may be on the class path of that module only.
     */
    public List<Finding> at(Known type) {
        return at(type, "fenced");
    }

    /** The same, where {@code kind} is the word before "table" in the messages. */
    public List<Finding> at(Known type, String kind) {
        Optional<Annotation> explicit = resource(type.type().annotations());
        if (explicit.isPresent()) {
            return problems(type, type.file(), explicit.get().span(), kind).toList();
        }
        return type.type().annotations().stream()
                .filter(each -> (each.is("SpringBootApplication")
                                || each.is("EnableAutoConfiguration")
                                || each.is("EnableJpaRepositories"))
                        && module.classPath().exists(ManagedEntities.DATA_REST))
                .limit(1)
                .flatMap(application -> Stream.concat(
                                module.allTypes(),
                                module.classPath().entities().stream().flatMap(name -> module.signature(name).stream()))
                        .filter(each -> resource(each.type().annotations()).isEmpty() && isPublic(each))
                        .flatMap(each -> problems(each, type.file(), application.span(), kind)))
                .toList();
    }

    private Stream<Finding> problems(Known repository, SourceFile file, Span at, String kind) {
        String name = repository.type().qualifiedName();
        if (!repository.isInterface()
                || isHidden(repository.type().annotations())
                || Trees.hasAnnotation(repository.type().annotations(), "NoRepositoryBean")
                || !exportsWrites(name)) {
            return Stream.empty();
        }
        Map<FencedTable, Optional<Indirection>> written = new LinkedHashMap<>();
        List<Entity> exported = new Repositories(module)
                .entities(name).stream()
                        .flatMap(type -> entities.of(type).stream())
                        .toList();
        for (Entity entity : exported) {
            Stream.of(
                            entities.fenced(entity.tables()),
                            entities.cascaded(entity, Cascade.SAVE),
                            entities.cascaded(entity, Cascade.DELETE))
                    .flatMap(Collection::stream)
                    .forEach(table -> written.put(table, Optional.empty()));
            for (String method : List.of("delete", "save")) {
                entities.indirect()
                        .ofCall(entity, method)
                        .forEach((table, how) -> written.putIfAbsent(table, Optional.of(how)));
            }
        }
        return written.entrySet().stream()
                .filter(each -> !each.getKey().requestsMayWrite())
                .map(each -> new Problem(
                                Rule.UnfencedWrite,
                                at,
                                Optional.of(each.getKey().name().toString()),
                                "Spring Data REST exports " + repository.type().name()
                                        + ", so HTTP requests write the " + kind + " table "
                                        + each.getKey().name() + "."
                                        + each.getValue()
                                                .map(how -> " " + how.explanation())
                                                .orElse(""),
                                Optional.of(
                                        "Annotate the repository with @RepositoryRestResource(exported = false), and write through a @NonJobWriter controller."))
                        .in(file)
                        .through(each.getValue()));
    }

    private boolean exportsWrites(String repository) {
        List<String> types = module.withSupertypes(repository);
        boolean inherited = types.stream()
                .anyMatch(type -> SpringData.isRepository(type)
                        && (type.endsWith("CrudRepository") || type.endsWith("JpaRepository")));
        Map<String, Boolean> exported = new HashMap<>();
        types.stream()
                .filter(type -> !SpringData.isRepository(type) && !type.startsWith("org.springframework.data."))
                .flatMap(type -> module.signature(type).stream())
                .flatMap(type -> type.type().methods().stream())
                .filter(method ->
                        SpringData.writes(method.name()) || Trees.hasAnnotation(method.annotations(), "Modifying"))
                .forEach(method -> exported.putIfAbsent(method.name(), !isHidden(method.annotations())));
        return exported.containsValue(true)
                || (inherited && !exported.keySet().containsAll(List.of("save", "delete", "deleteById")));
    }

    private boolean isPublic(Known type) {
        return type.file().text().isEmpty()
                ? module.classPath().isPublic(type.type().qualifiedName())
                : SourceText.hasModifier(type.file(), type.type().span(), "public");
    }

    private static boolean isHidden(List<Annotation> annotations) {
        return resource(annotations)
                .filter(each -> Attribute.constants(each, "exported").contains("false"))
                .isPresent();
    }

    private static Optional<Annotation> resource(List<Annotation> annotations) {
        return annotations.stream()
                .filter(each -> each.is("RepositoryRestResource") || each.is("RestResource"))
                .findFirst();
    }
}
