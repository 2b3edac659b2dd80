package dev.fencing.java.program.resolve;

import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.TypeParameter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Resolves the types that are written in a class, or in a method with these type variables. */
public record TypeScope(ProgramIndex module, Known in, List<TypeParameter> variables) {
    private static final Pattern DECORATION =
            Pattern.compile("(?s:/\\*.*?\\*/)|//.*+|@[\\w.]++(?:\\([^()]*+\\))?|\\?\\s*+(?:extends|super)\\b|\\s++");

    public TypeScope(ProgramIndex module, Known in) {
        this(module, in, List.of());
    }

    public TypeScope(ProgramIndex module, Member member) {
        this(module, member.in(), member.method().variables());
    }

    /** Returns the type of {@code this}. */
    public StaticType self() {
        return StaticType.of(in.type().qualifiedName())
                .with(in.type().parameters().stream()
                        .map(each -> resolve(each.name()))
                        .toList());
    }

    /** Resolves a type such as {@code Map<String,List<Item>>}. */
    public StaticType resolve(String written) {
        return resolve(written, List.of());
    }

    public StaticType resolve(Parameter parameter) {
        return resolve(parameter.type(), parameter.arguments(), parameter.span());
    }

    public StaticType resolve(Field field) {
        return resolve(field.type(), field.arguments(), field.span());
    }

    public StaticType result(Method method) {
        return resolve(method.result(), method.resultArguments(), method.span());
    }

    /**
     * Resolves the type of a declaration. The tree keeps one level of arguments, so the others are taken from the
     * source.
     */
    public StaticType resolve(String name, List<String> arguments, Span declaration) {
        if (arguments.isEmpty()) {
            return resolve(name, arguments, List.of());
        }
        List<String> nested = argumentsIn(declaration, name);
        boolean same = nested.stream().map(TypeScope::erased).toList().equals(arguments);
        return resolve(name, same ? nested : arguments, List.of());
    }

    /** Returns the arguments of the first mention of a generic type in a piece of source code. */
    public List<String> argumentsIn(Span code, String name) {
        String source = in.file().text();
        String simple = Names.simple(name);
        for (int i = code.start(); i < Math.min(code.end(), source.length()); i++) {
            char next = source.charAt(i);
            if (next == '/'
                    ? source.startsWith("/*", i) || source.startsWith("//", i)
                    : next == ' ' && source.startsWith(" <", i) && source.startsWith(simple, i - simple.length())) {
                // A comment or a space may stand before the arguments, and a comment may name other ones.
                String compact = SourceText.code(in.file(), code);
                int at = compact.indexOf(simple + "<");
                return at < 0 ? List.of() : split(compact, at + simple.length());
            } else if (next == '<' && source.startsWith(simple, i - simple.length())) {
                return split(source, i);
            }
        }
        return List.of();
    }

    private StaticType resolve(String written, List<String> open) {
        return resolve(erased(written), written.contains("<") ? split(written, written.indexOf('<')) : List.of(), open);
    }

    /** {@code open} holds the variables whose bounds are being resolved, which may mention them again. */
    private StaticType resolve(String name, List<String> arguments, List<String> open) {
        if (name.endsWith("[]")) {
            return resolve(name.substring(0, name.length() - 2), arguments, open)
                    .array();
        }
        Optional<StaticType> variable = variable(name, variables, "", open);
        for (Known type : module.withEnclosing(in)) {
            if (variable.isEmpty()) {
                variable = variable(name, type.type().parameters(), type.type().qualifiedName(), open);
            }
        }
        if (variable.isPresent()) {
            return variable.get();
        }
        return StaticType.of(module.qualified(name, in))
                .with(
                        arguments.isEmpty()
                                ? List.of()
                                : arguments.stream()
                                        .map(each -> resolve(each, open))
                                        .toList());
    }

    private Optional<StaticType> variable(String name, List<TypeParameter> declared, String owner, List<String> open) {
        for (TypeParameter each : declared) {
            if (each.name().equals(name)) {
                List<String> inner =
                        Stream.concat(open.stream(), Stream.of(name)).toList();
                // Of several bounds, the one through which code can write matters.
                StaticType bound = each.bounds().stream()
                        .filter(any -> !open.contains(name))
                        .map(written ->
                                resolve(written.name(), open.isEmpty() ? written.arguments() : List.of(), inner))
                        .max(Comparator.comparing(type -> module.hasSupertype(type.name(), Libraries.ALL::isWriter)))
                        .orElse(StaticType.of(Names.OBJECT));
                return Optional.of(new StaticType(bound.name(), bound.arguments(), owner + "#" + name, false));
            }
        }
        return Optional.empty();
    }

    private static String erased(String written) {
        int open = written.indexOf('<');
        return open < 0
                ? written
                : written.substring(0, open) + written.substring(Math.max(open, written.lastIndexOf('>')) + 1);
    }

    private static List<String> split(String source, int open) {
        List<String> arguments = new ArrayList<>();
        for (int i = open + 1, start = i, depth = 1; i < source.length() && depth > 0; i++) {
            char next = source.charAt(i);
            depth += next == '<' || next == '(' ? 1 : next == '>' || next == ')' ? -1 : 0;
            if (i > start && (depth == 0 || (depth == 1 && next == ','))) {
                arguments.add(DECORATION.matcher(source.substring(start, i)).replaceAll(""));
                start = i + 1;
            }
        }
        return arguments;
    }
}
