package dev.fencing.java.program.mapping;

import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the methods that return the SQL of mapper methods, as in {@code @UpdateProvider(type = StockSql.class, method =
 * "drain")}.
 */
public final class SqlProviders {
    private final Map<String, List<Member>> users = new HashMap<>();

    private final Map<Member, List<String>> providers = new HashMap<>();

    private SqlProviders(ProgramIndex module) {
        module.allTypes().flatMap(Known::methods).forEach(user -> {
            for (Annotation each : user.method().annotations()) {
                if (each.type().endsWith("Provider")
                        && LibraryTypes.isSqlProvider(module.qualified(each.type(), user.in()))) {
                    add(module, each, user);
                }
            }
        });
    }

    public static SqlProviders of(ProgramIndex module) {
        return module.shared(SqlProviders.class, "", () -> new SqlProviders(module));
    }

    /** Returns the mapper methods that execute the SQL which a method returns. */
    public List<Member> usersOf(Known in, Method method) {
        return users.getOrDefault(in.type().qualifiedName() + "#" + method.name(), List.of());
    }

    /** Returns the qualified names of the methods that may return the SQL of a mapper method, as {@code Type#name}. */
    public List<String> providersOf(Member mapperMethod) {
        return providers.getOrDefault(mapperMethod, List.of());
    }

    private void add(ProgramIndex module, Annotation annotation, Member user) {
        List<String> methods = annotation
                .value("method")
                .map(name -> module.strings(name, user.in()))
                .orElse(List.of(user.method().name(), "provideSql"));
        Stream.of("type", "value")
                .flatMap(element -> Attribute.constants(annotation, element).stream())
                .flatMap(provider -> module.withSupertypes(module.qualified(provider, user.in())).stream())
                .flatMap(type -> methods.stream().map(method -> type + "#" + method))
                .forEach(provider -> {
                    users.computeIfAbsent(provider, any -> new ArrayList<>()).add(user);
                    providers.computeIfAbsent(user, any -> new ArrayList<>()).add(provider);
                });
    }
}
