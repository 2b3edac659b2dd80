package dev.fencing.java.program.calls;

import dev.fencing.java.libraries.Conventions;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.syntax.tree.WrittenType;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides from the class path whether a library's type can reach a database. */
public final class DatabaseTypes {

    private final ProgramIndex module;
    private final Map<String, Boolean> types = new HashMap<>();
    private final Map<String, Set<String>> packages = new HashMap<>();
    private final Map<String, Set<String>> users = new HashMap<>();

    /** The types from which no signature leads to a database API, so that each is searched only once. */
    private final Set<String> exhausted = new HashSet<>();

    private DatabaseTypes(ProgramIndex module) {
        this.module = module;
    }

    public static DatabaseTypes of(ProgramIndex module) {
        return module.shared(DatabaseTypes.class, "", () -> new DatabaseTypes(module));
    }

    /**
     * Whether the type's signatures lead to a database API within its library, or the code of its package uses one. A
     * whole jar would say too little, because toolkits bundle database code with everything else.
     */
    public boolean contains(String type) {
        return types.computeIfAbsent(
                type,
                key -> Conventions.isDatabaseApi(type)
                        || Libraries.ALL.isWriter(type)
                        || (module.type(type).isEmpty()
                                && module.signature(type).isPresent()
                                && (leadsToApi(type) || isBesideUser(type))));
    }

    /**
     * Whether the static methods of a type can reach a database. No other class implements them, so sharing a package
     * with database code is not enough: the type has to refer to that code.
     */
    public boolean containsStatically(String type) {

        return contains(type)
                && (Conventions.isDatabaseApi(type)
                        || Libraries.ALL.isWriter(type)
                        || leadsToApi(type)
                        || users.computeIfAbsent(packageOf(type), this::usersBelow)
                                .contains(outermost(type)));
    }

    /**
     * Returns the classes below a package that use a database API, directly or through each other, and their
     * supertypes.
     */
    private Set<String> usersBelow(String name) {
        var below = module.classPath().classesBelow(name);
        Set<String> found = new HashSet<>();
        for (Deque<String> pending = new ArrayDeque<>(Conventions.DATABASE_APIS); !pending.isEmpty(); ) {
            String used = pending.pop().replace('.', '/');
            below.stream()
                    .flatMap(classes -> classes.naming(used).stream())
                    .flatMap(user -> Stream.concat(
                            Stream.of(user),
                            module.withSupertypes(user).stream()
                                    .filter(each -> each.startsWith(name + ".") && isImplementable(each))))
                    .map(DatabaseTypes::outermost)
                    .filter(found::add)
                    .forEach(pending::add);
        }
        return found;
    }

    private boolean isImplementable(String type) {
        return module.signature(type)
                .filter(in -> in.isAbstract()
                        && in.type().methods().stream()
                                .anyMatch(
                                        each -> !each.isFinal() && !each.name().startsWith("<")))
                .isPresent();
    }

    private static String outermost(String type) {
        return type.replaceFirst("(\\.\\p{Lu}[^.$]*).*", "$1");
    }

    private boolean leadsToApi(String start) {
        String library = CallGraph.root(start) + ".";
        Set<String> seen = new HashSet<>(Set.of(start));
        for (Deque<String> pending = new ArrayDeque<>(seen); !pending.isEmpty(); ) {
            for (String next : module.signature(pending.pop()).stream()
                    .flatMap(in -> mentioned(in.type()))
                    .toList()) {
                if (Conventions.isDatabaseApi(next) || (Conventions.isJpa(next) && !Conventions.isJpa(start))) {
                    return true;
                } else if (next.startsWith(library) && !exhausted.contains(next) && seen.add(next)) {
                    pending.add(next);
                }
            }
        }
        exhausted.addAll(seen);
        return false;
    }

    private static Stream<String> mentioned(TypeDeclaration type) {
        return Stream.of(
                        type.supertypes().stream().map(WrittenType::name),
                        type.fields().stream().map(Field::type),
                        type.methods().stream().map(Method::result),
                        type.methods().stream()
                                .flatMap(each -> each.parameters().stream())
                                .map(Parameter::type))
                .flatMap(names -> names);
    }

    /** An annotation has no code around it, so the packages below its own count too. */
    private boolean isBesideUser(String type) {
        Set<String> using = packages.computeIfAbsent(
                packageOf(type),
                name -> module.classPath().classesBelow(name).stream()
                        .flatMap(classes -> Conventions.DATABASE_APIS.stream()
                                .flatMap(api -> classes.naming(api.replace('.', '/')).stream()))
                        .map(DatabaseTypes::packageOf)
                        .collect(Collectors.toSet()));
        return using.contains(packageOf(type))
                || (!using.isEmpty() && module.isSubtype(type, "java.lang.annotation.Annotation"));
    }

    private static String packageOf(String type) {
        return type.replaceFirst("\\.\\p{Lu}.*", "");
    }
}
