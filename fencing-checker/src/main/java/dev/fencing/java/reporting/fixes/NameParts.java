package dev.fencing.java.reporting.fixes;

import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.SourceFile;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tells which values can be a part of a job's name. The runtime's {@code NameText} decides that at each call. */
public record NameParts(CallGraph graph) {

    private static final Set<String> EVENTS = Set.of("ApplicationEvent", "EventObject");

    /** Returns the type at a path such as {@code .order.id} from a parameter, if Spring can read each property. */
    public Optional<String> typeOf(Member member, Parameter parameter, String path) {
        Optional<String> type = parameter.many()
                ? Optional.empty()
                : Optional.of(graph.module().qualified(parameter.type(), member.in()));
        for (String name : Stream.of(path.split("\\.", -1)).skip(1).toList()) {
            type = type.flatMap(owner -> graph.module().fieldSignature(owner, name))
                    .filter(this::isReadable)
                    .map(graph.module()::typeOf);
        }
        return type;
    }

    /** Returns the first property of a path if a record lacks it. Another class may have a subclass with it. */
    public Optional<String> missingProperty(Member member, Parameter parameter, String path) {
        String name = Stream.of(path.split("\\.", -1)).skip(1).findFirst().orElse("class");
        Known type = typeOf(member, parameter, "").flatMap(graph.module()::type).orElse(null);
        if (type == null
                || !type.isRecord()
                || Set.of("class", "hashCode", "toString").contains(name)) {
            return Optional.empty();
        }
        String owner = type.type().qualifiedName();
        boolean mayExist = graph.module().fieldSignature(owner, name).isPresent()
                || graph.module().hasSupertype(owner, each -> !each.equals(owner) && !each.startsWith("java.lang."))
                || type.methods()
                        .map(each -> each.method().name())
                        .anyMatch(each -> each.equals(name) || each.endsWith(Names.capitalize(name)));
        return mayExist ? Optional.empty() : Optional.of(type.type().name() + "." + name);
    }

    /** Returns the path to the id of a type, such as {@code .feedId}. That of a plain value is empty. */
    public Optional<String> idOf(String type) {
        if (isPlain(type)) {
            return Optional.of("");
        }
        return graph.module().instanceFields(type).stream()
                .filter(each -> Names.hasAnnotation(
                        each.field().annotations(), Set.of("Id", "EmbeddedId", "TableId")::contains))
                .findFirst()
                .or(() -> graph.module().fieldSignature(type, "id"))
                .filter(id -> isReadable(id) && !isRefused(graph.module().typeOf(id)))
                .map(id -> "." + id.field().name());
    }

    /** Whether the runtime throws for every object of a class: it is mutable, or holds such an object. */
    public boolean isRefused(String type) {
        return isRefused(type, new HashSet<>());
    }

    boolean isPlain(String type) {
        return Containers.isValue(type)
                || graph.module().type(type).filter(Known::isEnum).isPresent();
    }

    private boolean isRefused(String type, Set<String> seen) {
        Known known = graph.module().type(type).orElse(null);
        if (known == null
                || known.isEnum()
                || known.isInterface()
                || known.isAbstract()
                || mayBeConverted(known)
                || !seen.add(type)) {
            return false;
        }
        List<KnownField> fields = graph.module().instanceFields(type);
        boolean isMutable = fields.size() > 1 && !fields.stream().allMatch(NameParts::isFinal);
        // An event inherits the mutable field for its source.
        boolean isEvent = graph.module()
                .hasSupertype(type, each -> !graph.isApplication(each) && EVENTS.contains(Names.simple(each)));
        return isMutable
                || isEvent
                || fields.stream().anyMatch(each -> isRefused(graph.module().typeOf(each), seen));
    }

    /** Spring converts a collection, and a class that has its own text and can be made from a string. */
    private boolean mayBeConverted(Known type) {
        String name = type.type().qualifiedName();
        boolean hasText = !graph.declared(name, "toString").isEmpty()
                || !graph.declared(name, "hashCode").isEmpty()
                || Names.hasAnnotation(
                        type.type().annotations(), Set.of("Data", "ToString", "EqualsAndHashCode")::contains);
        boolean takesText = type.methods()
                .filter(each -> each.isConstructor()
                        || Set.of("valueOf", "of", "from")
                                .contains(each.method().name()))
                .map(each -> each.method().parameters())
                .anyMatch(all -> all.size() == 1 && Names.isTextType(all.get(0).type()));
        return (hasText && takesText) || graph.module().hasSupertype(name, Containers::isContainer);
    }

    private static boolean isFinal(KnownField field) {
        return field.field().isFinal() || field.in().isRecord() || isAnnotated(field, Set.of("Value", "FieldDefaults"));
    }

    private boolean isReadable(KnownField field) {
        String name = field.field().name();
        if (field.field().isPublic()
                || field.in().isRecord()
                || isAnnotated(field, Set.of("Data", "Getter", "Value"))) {
            return true;
        }
        SourceFile file = field.in().file();
        return Stream.of(name, "get" + Names.capitalize(name))
                .flatMap(getter -> graph.declared(field.in().type().qualifiedName(), getter).stream())
                .map(Member::method)
                .anyMatch(getter -> getter.parameters().isEmpty()
                        && (file.text().isEmpty() || SourceText.hasModifier(file, getter.span(), "public")));
    }

    /** Lombok's annotations can be on a field or on its class. */
    private static boolean isAnnotated(KnownField field, Set<String> names) {
        return Names.hasAnnotation(field.field().annotations(), names::contains)
                || Names.hasAnnotation(field.in().type().annotations(), names::contains);
    }
}
