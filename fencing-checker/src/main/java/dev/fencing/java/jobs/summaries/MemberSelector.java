package dev.fencing.java.jobs.summaries;

import dev.fencing.java.flow.state.EnclosingMember;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.program.calls.ClaimImplementations;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.MemberPositions;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.DeferredStatements;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.sql.tables.Declarations;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Selects the members that need evaluating: those that contain a SQL sink, a SQL-like string or a fencing annotation,
 * or that name a member which does. Where it knows no type it goes by names, which selects more than necessary.
 */
public final class MemberSelector {

    private static final int MAX_CALLBACK_PARAMETERS = 4;
    private static final Set<String> INERT_ANNOTATIONS = Set.of("Override", "Deprecated", "SuppressWarnings");

    /** The type after {@code new}. */
    private static final Pattern CREATION = Pattern.compile(" ([\\w.]++)[(<\\[]");

    private final ProgramIndex module;
    private final SinkCalls sinks;
    private final SqlLiterals literals;
    private final UnlistedCalls unlisted;
    private final Set<String> mappers = new HashSet<>();

    private final Set<String> withSql;
    private final Set<String> withFencing;
    private final Declarations declared;

    private final ExportedMembers exports;

    public MemberSelector(
            ProgramIndex module, MethodSummaries summaries, Set<String> mapperMethods, Declarations declared) {
        mapperMethods.forEach(method -> mappers.add(method.substring(0, Math.max(0, method.lastIndexOf('.')))));
        this.module = module;
        this.sinks = new SinkCalls(module, summaries);
        this.literals = SqlLiterals.of(module, declared);
        this.unlisted = UnlistedCalls.of(module, declared);
        this.declared = declared;
        this.withSql = module.files().stream()
                .filter(file -> literals.occurIn(file.text()))
                .map(SourceFile::path)
                .collect(Collectors.toSet());
        this.withFencing = module.files().stream()
                .filter(MemberSelector::usesFencing)
                .map(SourceFile::path)
                .collect(Collectors.toSet());
        this.exports = new ExportedMembers(
                module, literals, file -> withFencing.contains(file.path()), file -> withSql.contains(file.path()));
    }

    /** Returns a test for the members of a file, by their positions; nothing if no member needs evaluating. */
    public Optional<Predicate<Span>> in(SourceFile file) {
        List<Known> types = Known.in(file);
        boolean declarative = file.types().stream().anyMatch(this::isDeclarative);
        if (withFencing.contains(file.path())
                || file.types().stream()
                        .anyMatch(type -> module.type(type.qualifiedName()).isEmpty())
                || (declarative && types.stream().anyMatch(this::isMapperOrDeclared))
                || !ClaimImplementations.in(module, file).isEmpty()
                || unlisted.occurIn(file)) {
            return Optional.of(member -> true);
        }
        TreeSet<Integer> triggers = new TreeSet<>();
        TreeSet<Integer> sql = new TreeSet<>();
        NavigableMap<Integer, Expression.Call> byName = new TreeMap<>();
        boolean hasSql = withSql.contains(file.path());
        Trees.forEachExpression(file, body -> mayTrigger(body, file), each -> {
            if (hasSql && each instanceof Expression.Text && literals.isSql(each)) {
                sql.add(each.span().start());
            }
            if (!usesExport(each, file)
                    && (!isSinkOrSql(each, file)
                            || (each instanceof Expression.Call call
                                    && call.facts().owner().isEmpty()
                                    && byName.putIfAbsent(call.span().end(), call) == null))) {
                return;
            }
            triggers.add(each.span().start());
        });
        // A string in code can reach any other member through a field. One in an annotation cannot.
        if (!sql.isEmpty() && types.stream().flatMap(MemberSelector::code).anyMatch(code -> holds(code, sql))) {
            return Optional.of(member -> true);
        }
        if (!byName.isEmpty()) {
            file.types().forEach(type -> dropOtherReceivers(new Known(file, type), byName));
            byName.values().forEach(call -> triggers.add(call.span().start()));
        }
        if (declarative) {
            types.stream().flatMap(this::declarations).forEach(member -> triggers.add(member.start()));
        }
        addCallersOfPrivate(file, types, triggers);
        return triggers.isEmpty() && !declarative ? Optional.empty() : Optional.of(member -> holds(member, triggers));
    }

    private static boolean holds(Span member, NavigableSet<Integer> positions) {
        Integer next = positions.ceiling(member.start());
        return next != null && next <= member.end();
    }

    private static Stream<Span> code(Known in) {
        return Stream.of(
                        in.type().methods().stream()
                                .flatMap(each -> each.body().stream().map(Statement.Block::span)),
                        in.type().fields().stream()
                                .flatMap(each -> each.initializer().stream().map(Expression::span)),
                        in.type().initializers().stream().map(Statement.Block::span))
                .flatMap(spans -> spans);
    }

    /** Returns the members for which a framework may write. The other methods of an entity are ordinary code. */
    private Stream<Span> declarations(Known in) {
        return Stream.concat(
                in.type().fields().stream().map(Field::span),
                in.type().methods().stream()
                        .filter(method -> method.body().isEmpty() || isAnnotated(method.annotations(), in.type()))
                        .map(Method::span));
    }

    /** Whether a type is an interface, whose default methods may call generated ones, or maps a declared table. */
    private boolean isMapperOrDeclared(Known in) {
        return in.isInterface()
                || Entities.of(module).of(in.type().qualifiedName()).stream()
                        .flatMap(entity -> entity.tables().stream())
                        .anyMatch(table -> declared.fenced(table).isPresent()
                                || declared.claim(table).isPresent());
    }

    /** A private helper is checked through its callers. */
    private void addCallersOfPrivate(SourceFile file, List<Known> types, NavigableSet<Integer> triggers) {
        Deque<Member> pending = new ArrayDeque<>();
        types.forEach(in -> in.type().methods().stream()
                .filter(method -> method.isPrivate() && holds(method.span(), triggers))
                .forEach(method -> pending.add(new Member(in, method))));
        Set<String> followed = new HashSet<>();
        while (!pending.isEmpty()) {
            Member helper = pending.remove();
            Stream<String> names = helper.isConstructor()
                    ? Stream.of(helper.in().type().name(), BodySyntax.CONSTRUCTOR, "this", "super", "new")
                    : Stream.of(helper.method().name());
            names.filter(followed::add)
                    .flatMap(name -> module.mentions().find(name, file))
                    .forEach(use -> {
                        triggers.add(use.at().span().start());
                        if (use.member().method().isPrivate()) {
                            pending.add(use.member());
                        }
                    });
        }
    }

    /**
     * Names such as {@code execute} and {@code remove} are common, and are mostly called on types that cannot write.
     */
    private void dropOtherReceivers(Known in, NavigableMap<Integer, Expression.Call> callsByEnd) {
        for (Method method : in.type().methods()) {
            Collection<Expression.Call> calls = callsByEnd
                    .subMap(method.span().start(), false, method.span().end(), true)
                    .descendingMap()
                    .values();
            if (!calls.isEmpty()) {
                MethodState declared =
                        new MethodState(module, EnclosingMember.unchecked(in, Optional.of(method), Set.of()));
                if (calls.stream().noneMatch(call -> sinks.matches(call, declared))) {
                    calls.clear();
                }
            }
        }
        in.type().types().forEach(inner -> dropOtherReceivers(new Known(in.file(), inner), callsByEnd));
    }

    /** Whether a framework may write on behalf of the type, because of its annotations, mapping or supertypes. */
    private boolean isDeclarative(TypeDeclaration type) {
        return isAnnotated(type.annotations(), type)
                || Entities.of(module).of(type.qualifiedName()).isPresent()
                || (type.kind() == TypeDeclaration.Kind.INTERFACE
                        && (mappers.contains(type.qualifiedName())
                                || new Repositories(module).isWriter(type.qualifiedName())))
                || type.fields().stream().anyMatch(field -> isAnnotated(field.annotations(), type))
                || type.methods().stream().anyMatch(method -> isAnnotated(method.annotations(), type))
                || type.types().stream().anyMatch(this::isDeclarative);
    }

    private boolean isAnnotated(List<Annotation> annotations, TypeDeclaration type) {
        for (Annotation annotation : annotations) {
            if (!INERT_ANNOTATIONS.contains(annotation.type())
                    && module.type(type.qualifiedName())
                            .filter(in ->
                                    !Libraries.ALL.knows(module.names(in.file()).qualified(annotation.type(), "")))
                            .isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Decides from the text alone. It must hold for every body with a name, call or literal that is a trigger. */
    private boolean mayTrigger(DeferredStatements body, SourceFile file) {
        String text = body.text();
        boolean references = text.contains("::");
        return literals.occurIn(text)
                || body.anyWord((word, end) -> exports.has(word)
                        || ((references || text.charAt(end) == '(') && sinks.matches(Optional.empty(), word, 0))
                        || (word.equals("new") && mayCreateSink(text, end, file)));
    }

    private boolean mayCreateSink(String text, int start, SourceFile file) {
        Matcher creation = CREATION.matcher(text).region(start, text.length());
        return !creation.lookingAt()
                || sinks.matchesConstructor(module.names(file).qualified(creation.group(1), ""));
    }

    /** Whether an expression is a sink or a SQL-like string, or names a member that has one. */
    public boolean isTrigger(Expression expression, SourceFile file) {
        return exports.has(ExportedMembers.name(expression)) || isSinkOrSql(expression, file);
    }

    private boolean usesExport(Expression expression, SourceFile file) {
        return exports.has(ExportedMembers.name(expression))
                && new MemberPositions(module.mentions().members(file))
                        .around(expression.span())
                        .findFirst()
                        .map(member -> exports.isUsed(member, expression))
                        .orElse(true);
    }

    private boolean isSinkOrSql(Expression expression, SourceFile file) {
        if (expression instanceof Expression.Call call) {
            return sinks.matches(
                    call.facts().owner(), call.name(), call.arguments().size());
        } else if (expression instanceof Expression.Reference reference) {
            Optional<String> owner = reference.target().facts().type();
            return IntStream.rangeClosed(0, MAX_CALLBACK_PARAMETERS)
                    .anyMatch(count -> sinks.matches(owner, reference.name(), count));
        } else if (expression instanceof Expression.New created) {
            return sinks.matches(
                    created.facts()
                            .type()
                            .filter(type -> !type.isEmpty())
                            .or(() -> Optional.of(module.names(file).qualified(created.type(), ""))),
                    "<init>",
                    created.arguments().size());
        }
        return expression instanceof Expression.TooDeep || literals.isSql(expression);
    }

    private static boolean usesFencing(SourceFile file) {
        return file.text().contains("dev.fencing.") || file.text().contains("Fenc");
    }

    /** Whether an initializer is more than a single word or a logger. */
    public static boolean mayWrite(Expression initializer) {
        if (initializer instanceof Expression.Text text) {
            return text.text().text().chars().anyMatch(Character::isWhitespace);
        }
        return !(initializer instanceof Expression.Call call && call.name().equals("getLogger"));
    }
}
