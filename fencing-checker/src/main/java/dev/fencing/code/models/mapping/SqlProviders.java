package dev.fencing.code.models.mapping;

import dev.fencing.code.library.MyBatis;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.TypeDeclaration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The methods that give the text which a mapper's methods run, {@code @UpdateProvider(type = StockSql.class, method =
 * "drain")}: such a text is the mapper's, and is judged as if it stood at the mapper's method.
 */
public final class SqlProviders {

    /** A mapper's method. */
    public record User(Known in, Method method) {}

    private static final List<String> TYPE = List.of("type", "value");

    /** What MyBatis calls a provider's method if neither the annotation nor the mapper's method says its name. */
    private static final String USUAL = "provideSql";

    private final ProgramIndex module;
    private final Map<String, List<User>> users = new HashMap<>();

    private SqlProviders(ProgramIndex module) {
        this.module = module;
    }

    public static SqlProviders of(ProgramIndex module) {
        return module.shared(SqlProviders.class, "", () -> collect(module));
    }

    private static SqlProviders collect(ProgramIndex module) {
        SqlProviders found = new SqlProviders(module);
        for (SourceFile file : module.files()) {
            file.types().forEach(type -> found.add(new Known(file, type)));
        }
        return found;
    }

    /** The mapper's methods that run what a method gives. */
    public List<User> usersOf(Known in, Method method) {
        return users.getOrDefault(key(in.type().qualifiedName(), method.name()), List.of());
    }

    private static String key(String type, String method) {
        return type + "#" + method;
    }

    private void add(Known known) {
        Names names = module.names(known.file());
        for (Method method : known.type().methods()) {
            for (Annotation annotation : method.annotations()) {
                if (!annotation.type().endsWith("Provider")) {
                    continue;
                }
                String type = names.qualified(annotation.type(), known.type().qualifiedName());
                if (MyBatis.isProvider(type)) {
                    add(annotation, new User(known, method));
                }
            }
        }
        for (TypeDeclaration inner : known.type().types()) {
            add(new Known(known.file(), inner));
        }
    }

    private void add(Annotation annotation, User user) {
        Optional<String> provider = TYPE.stream()
                .flatMap(name -> annotation.value(name).stream())
                .filter(Expression.ClassLiteral.class::isInstance)
                .map(literal -> module.names(user.in().file())
                        .qualified(
                                ((Expression.ClassLiteral) literal).type(),
                                user.in().type().qualifiedName()))
                .findFirst();
        if (provider.isEmpty()) {
            return;
        }
        List<String> methods = annotation
                .value("method")
                .map(name -> module.strings(name, user.in()))
                .orElse(List.of(user.method().name(), USUAL));
        for (String type : module.withSupertypes(provider.get())) {
            methods.forEach(method -> users.computeIfAbsent(key(type, method), any -> new ArrayList<>())
                    .add(user));
        }
    }
}
