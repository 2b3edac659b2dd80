package dev.fencing.java.program.mapping;

import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A field of an entity or embeddable, with the mapping annotations of the field and its getter. */
public record Attribute(
        String owner,
        String name,
        String target,
        boolean isCollection,
        boolean isPersistent,
        List<Annotation> annotations) {

    private static final Set<String> DELETING = Set.of("ALL", "REMOVE", "DELETE", "DELETE_ORPHAN");
    private static final Set<String> MERGING = Set.of("ALL", "MERGE", "SAVE_UPDATE");
    private static final Set<String> SAVING = Set.of("ALL", "PERSIST", "MERGE", "SAVE_UPDATE");

    public static Attribute of(ProgramIndex module, KnownField known) {
        return module.shared(Attribute.class, known.qualifiedName(), () -> {
            Field field = known.field();
            String owner = known.in().type().qualifiedName();
            List<Annotation> annotations = new ArrayList<>(field.annotations());
            known.in().type().methods().stream()
                    .filter(method -> method.parameters().isEmpty()
                            && Names.property(method.name()).equals(field.name()))
                    .forEach(getter -> annotations.addAll(getter.annotations()));
            String target = annotations.stream()
                    .flatMap(each -> constants(each, "targetEntity").stream())
                    .findFirst()
                    .orElse(
                            field.arguments().isEmpty()
                                    ? field.type()
                                    : field.arguments().get(field.arguments().size() - 1));
            boolean persistent = annotations.stream().noneMatch(each -> each.is("Transient") || each.is("Formula"))
                    && Stream.of("static", "transient")
                            .noneMatch(each -> SourceText.hasModifier(known.in().file(), field.span(), each));
            return new Attribute(
                    owner,
                    field.name(),
                    module.names(known.in().file()).qualified(target, owner),
                    !field.arguments().isEmpty(),
                    persistent,
                    annotations);
        });
    }

    /** Returns the enum constants, literals or class names that an annotation element holds. */
    public static List<String> constants(Annotation annotation, String element) {
        return annotation.value(element).stream()
                .flatMap(value -> Trees.elements(value).stream())
                .map(value -> value instanceof Expression.ClassLiteral literal
                        ? literal.type()
                        : value instanceof Expression.Value literal ? literal.asWritten() : Trees.nameOf(value))
                .toList();
    }

    /** Returns the constants in all elements of an annotation. */
    public static List<String> constants(Annotation annotation) {
        return annotation.values().keySet().stream()
                .flatMap(element -> constants(annotation, element).stream())
                .toList();
    }

    /** Returns the name of its column, in lower case. */
    public String column(ProgramIndex module) {
        return Entities.of(module).column(owner, name).toLowerCase(Locale.ROOT);
    }

    public Optional<Annotation> annotation(String simpleName) {
        return annotations.stream().filter(each -> each.is(simpleName)).findFirst();
    }

    /** Whether the other side of the association stores it. */
    public boolean isInverse() {
        return annotations.stream().anyMatch(each -> each.value("mappedBy").isPresent());
    }

    /** Whether the collection is stored as a column in the rows of its elements. */
    boolean ownsTargetColumn() {
        return annotation("OneToMany").isPresent()
                && (isInverse()
                        ? isOrdered()
                        : (annotation("JoinColumn").isPresent()
                                        || annotation("JoinColumns").isPresent())
                                && !has("updatable", "false"));
    }

    public boolean isOrdered() {
        return annotation("OrderColumn").isPresent();
    }

    public boolean cascades(Cascade cascade) {
        Set<String> types = switch (cascade) {
            case SAVE -> SAVING;
            case MERGE -> MERGING;
            case NONE -> Set.of();
            case DELETE, BULK_DELETE -> DELETING;
        };
        return (types.equals(DELETING) && has("orphanRemoval", "true"))
                || annotations.stream()
                        .flatMap(each -> constants(each, each.is("Cascade") ? "value" : "cascade").stream())
                        .anyMatch(types::contains);
    }

    public boolean has(String element, String value) {
        return annotations.stream().anyMatch(each -> constants(each, element).contains(value));
    }

    /** Whether it leads to the rows of another table. */
    public boolean isAssociation() {
        return Stream.of("ManyToOne", "OneToOne", "OneToMany", "ManyToMany", "ElementCollection")
                .anyMatch(each -> annotation(each).isPresent());
    }

    /** Whether it leads to rows that are loaded together with its owner. */
    public boolean isEager() {
        List<String> settings =
                annotations.stream().flatMap(each -> constants(each).stream()).toList();
        return settings.contains("EAGER")
                || settings.contains("JOIN")
                || (isAssociation()
                        && !isCollection
                        && (isInverse() || annotation("NotFound").isPresent() || !settings.contains("LAZY")));
    }
}
