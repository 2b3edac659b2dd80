package dev.fencing.java.jobs.paths;

import dev.fencing.finding.NamedWrite.Kind;
import dev.fencing.finding.NamedWrite.Name;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.SqlText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the code that runs a mapper's statement, a routine, a property or a script by its name. */
final class NameUses {

    private final CallGraph graph;
    private final ProgramIndex module;
    private final IdentityHashMap<SourceFile, String> quoted = new IdentityHashMap<>();
    private final Map<Name, List<Mention>> values = new HashMap<>();
    private final Map<String, List<Mention>> statementIds = new HashMap<>();
    /** How the ids begin whose end is computed. */
    private final Set<String> computedIds = new HashSet<>();

    NameUses(CallGraph graph) {
        this.graph = graph;
        this.module = graph.module();
        graph.calling(name -> LibraryTypes.takesStatementId("SqlSession", name))
                .map(graph::body)
                .forEach(body -> body.syntax().calls().stream()
                        .filter(call -> !call.arguments().isEmpty()
                                && LibraryTypes.takesStatementId("SqlSession", call.name())
                                && LibraryTypes.takesStatementId(body.owner(call), call.name()))
                        .forEach(call -> {
                            Expression argument = call.arguments().get(0);
                            String id = String.join(
                                    "",
                                    module.strings(
                                            body.syntax().initialValue(argument).orElse(argument),
                                            body.member().in()));
                            String end = id.substring(id.lastIndexOf(SqlText.HOLE) + 1);
                            String start = id.substring(0, Math.max(0, id.indexOf(SqlText.HOLE)));
                            if (!end.isEmpty()) {
                                statementIds
                                        .computeIfAbsent(end, key -> new ArrayList<>())
                                        .add(new Mention(body.member(), argument));
                            } else if (!LibraryTypes.runsMappedQuery(body.owner(call), call.name())) {
                                computedIds.add("");
                            } else if (!start.isEmpty()) {
                                // A query of whose id nothing is known is assumed to read.
                                computedIds.add(start);
                            }
                        }));
    }

    /** Returns the expressions whose value is the name, or the statement that a framework has looked up by it. */
    Stream<Mention> values(Name name) {
        return values.computeIfAbsent(name, key -> find(name).toList()).stream();
    }

    private Stream<Mention> find(Name name) {
        String text = name.text();
        return switch (name.kind()) {
            case MAPPER_STATEMENT ->
                statementIds.entrySet().stream()
                        .filter(each -> endsWith(text, each.getKey()))
                        .flatMap(each -> each.getValue().stream());
            case ROUTINE ->
                literals(
                        text,
                        Pattern.compile(
                                        "(?is)(?:^(?:\\w+\\.)?|^\\W*(?:call|exec|execute|select|begin|do|with|insert|update|values)\\b.*\\b)"
                                                + Pattern.quote(text) + "\\b")
                                .asPredicate());
            case PROPERTY ->
                Stream.concat(
                        literals(
                                text,
                                each -> each.equals(text)
                                        || each.contains("${" + text + "}")
                                        || each.contains("${" + text + ":")),
                        boundFields(text));
            case SCRIPT ->
                literals(
                        Names.simple(dotted(text)),
                        each -> (each.contains(".") || each.contains("/")) && endsWith(dotted(text), dotted(each)));
        };
    }

    /** Returns the calls that run it because of their method's name, which a mapper may have inherited. */
    Stream<Mention> calls(Name name) {
        String id = name.kind() == Kind.SCRIPT ? dotted(name.text()) : name.text();
        String method = Names.simple(id);
        return graph.calling(method)
                .map(graph::body)
                .flatMap(body -> body.syntax().calls().stream()
                        .filter(call -> call.name().equals(method)
                                && body.targets(call).stream().anyMatch(each -> !each.hasBody()))
                        .filter(call -> name.kind() == Kind.ROUTINE
                                ? body.targets(call).stream()
                                        .flatMap(graph::methodAnnotations)
                                        .anyMatch("Procedure"::equals)
                                : Stream.concat(
                                                module.withSupertypes(body.owner(call)).stream(),
                                                graph.subtypes(body.owner(call)))
                                        .anyMatch(type -> endsWith(id, type + "." + method)))
                        .map(call -> new Mention(body.member(), call)));
    }

    /** Whether some code computes such a name, and so may run any. */
    boolean isComputed(Name name) {
        return name.kind() == Kind.MAPPER_STATEMENT
                && computedIds.stream().anyMatch(start -> ("." + name.text()).contains("." + start));
    }

    private Stream<Mention> literals(String word, Predicate<String> wanted) {
        String lowerCase = word.toLowerCase(Locale.ROOT);
        return module.files().stream()
                .filter(file -> quoted.computeIfAbsent(file, NameUses::quoted).contains(lowerCase))
                .flatMap(file -> Stream.concat(
                        graph.members(file).stream(),
                        Known.in(file).stream()
                                .flatMap(NameUses::injectedFields)
                                .map(Member::of)))
                .flatMap(member -> graph.body(member)
                        .syntax()
                        .nodes(Expression.Text.class)
                        .filter(each -> wanted.test(each.text().text()))
                        .map(each -> new Mention(member, each)));
    }

    /** Returns the part of a file that can hold string literals, in lower case. */
    private static String quoted(SourceFile file) {
        String text = file.text();
        return text.substring(text.indexOf('"') + 1, text.lastIndexOf('"') + 1).toLowerCase(Locale.ROOT);
    }

    /** Boot binds {@code sql.reset-all} to the field {@code resetAll} of a class with the prefix {@code sql}. */
    private Stream<Mention> boundFields(String key) {
        return module.allTypes()
                .flatMap(in -> in.type().annotations().stream()
                        .filter(each -> each.is("ConfigurationProperties"))
                        .map(each -> module.string(each, "value", in) + module.string(each, "prefix", in))
                        .flatMap(prefix -> in.type().fields().stream()
                                .filter(field ->
                                        relaxed(prefix + "." + field.name()).equals(relaxed(key))))
                        .flatMap(field -> ObjectHolders.of(graph).reads(new KnownField(in, field))));
    }

    private static Stream<KnownField> injectedFields(Known in) {
        return in.fields()
                .filter(each -> each.field().initializer().isEmpty()
                        && !each.field().annotations().isEmpty());
    }

    private static String relaxed(String key) {
        return key.replaceAll("[-_]", "").toLowerCase(Locale.ROOT);
    }

    private static String dotted(String path) {
        return path.substring(path.indexOf(':') + 1).replaceFirst("\\.sql$", "").replaceAll("[/$]", ".");
    }

    private static boolean endsWith(String name, String end) {
        return ("." + name).endsWith(end.startsWith(".") ? end : "." + end);
    }
}
