package dev.fencing.java.flow.models.orm;

import dev.fencing.finding.FaultKind;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite.Effect;
import dev.fencing.java.flow.models.generated.BuilderNames;
import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.UpdatableRecords;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.mapping.StoredRecords;
import dev.fencing.java.program.resolve.Generics;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.program.types.LambdaParameters;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Records writes whose SQL a library generates from an entity or a table name. */
public record ImplicitWrites(MethodState body, Evaluator evaluator) {

    /**
     * A write that a library generates is recorded as {@code TRUNCATE TABLE t}. Its real SQL is unknown, and like
     * TRUNCATE it cannot have an epoch predicate.
     */
    private static final String PLACEHOLDER = "TRUNCATE TABLE ";

    /**
     * Records a write of each entity or jOOQ record that is passed to a call such as
     * {@code entityManager.persist(stock)}.
     */
    public void arguments(Expression.Call call, Operation.WritesEntity writes) {
        Expression passed = call.arguments().get(writes.entity());
        body.types()
                .alternatives(passed)
                .filter(each -> !body.types().type(each).equals(body.types().type(passed)))
                .filter(each -> !entity(each).equals(entity(passed)))
                .forEach(each -> recordArgument(call, each));
        List<StaticType> variables =
                candidates(passed).filter(type -> !type.variable().isEmpty()).toList();
        if (!variables.isEmpty()) {
            variables.forEach(each -> rows(each, call.span(), call.name()));
            return;
        }
        boolean known = false;
        for (Expression each : call.arguments()) {
            known |= recordArgument(call, each);
        }
        if (!known) {
            unmapped(passed)
                    .ifPresentOrElse(
                            entity -> add(body, entity, call.span(), call.name()),
                            () -> ofUnknownClass(
                                    call.span(),
                                    call.name(),
                                    Set.of(body.types()
                                            .of(passed)
                                            .filter(any -> !hasErasedElements(passed))
                                            .orElse(Names.OBJECT))));
        }
    }

    /**
     * Returns the entity for an argument whose class has no mapping annotation. Spring Data stores such classes too.
     */
    private Optional<Entity> unmapped(Expression passed) {
        Entities entities = Entities.of(body.module());
        return types(passed)
                .filter(type -> entities.below(type).isEmpty())
                .flatMap(type -> entities.ofRows(type).stream())
                .findFirst();
    }

    private boolean hasErasedElements(Expression passed) {
        StaticType type = body.types().type(passed);
        return body.file().isKotlin()
                && type.isContainer()
                && (type.content().isAny() || !type.content().isKnown());
    }

    /** Records a write of an argument, and returns whether its table is known. */
    private boolean recordArgument(Expression.Call call, Expression passed) {
        Optional<Entity> entity = entity(passed);
        Optional<String> record = types(passed)
                .filter(type -> StoredRecords.isOne(type, body.module()))
                .findFirst();
        if (entity.isPresent()) {
            add(body, entity.get(), call.span(), call.name());
            if (!(passed instanceof Expression.New)) {
                subclasses(entity.get(), call.span(), call.name());
            }
        } else if (record.isPresent()) {
            add(body, record.get(), call.span(), call.name());
        }
        return entity.isPresent() || record.isPresent();
    }

    /**
     * Records a write of an object whose exact class is unknown. It may write the table of any entity that is a subtype
     * of {@code types}.
     */
    private void ofUnknownClass(Span at, String method, Set<String> types) {
        TextExpression table = TextExpression.hole(at.start());
        if (types.contains(Names.OBJECT)) {
            add(body, table, at, method);
            return;
        }
        if (types.stream().anyMatch(UpdatableRecords::isAny)) {
            add(body, table, at, method).amongAll();
            return;
        }
        List<TableName> tables = types.stream()
                .flatMap(type -> Entities.of(body.module()).below(type).stream())
                .flatMap(entity -> entity.tables().stream())
                .toList();
        if (!tables.isEmpty()) {
            add(body, table, at, method).among(tables);
        }
    }

    /** Records a write through an updatable result set. */
    public void row(Expression.Call call) {
        Optional<TextExpression> query = call.receiver().orElse(null) instanceof Expression.Name rows
                        && evaluator.read(rows) instanceof Value.Read read
                ? Optional.of(read.query())
                : Optional.empty();
        Optional<TableName> table =
                query.flatMap(text -> ReadTables.only(text, body.module().sql()));
        if (table.isPresent()) {
            add(body, literal(table.get().toString(), call.span()), call.span(), call.name());
            return;
        }
        // The table name is a parameter of this private method, so the write is checked at each call, with the name
        // that the caller passes.
        Optional<Integer> parameter = query.flatMap(
                        text -> ReadTables.parameter(text, body.module().sql()))
                .filter(any -> body.place().isMethod(Method::isPrivate));
        if (parameter.isPresent()) {
            named(new TextExpression.Hole(call.span().start(), parameter), call.span(), call.name());
            return;
        }
        body.problems()
                .add(new Problem(
                        Rule.UnverifiableWrite,
                        call.span(),
                        Optional.empty(),
                        call.name()
                                + "() writes the queried table without an epoch predicate, and that table may be fenced.",
                        Optional.of("Use an explicit statement with the epoch predicate in a @FencedWrite method."),
                        query,
                        FixKind.OTHER,
                        FaultKind.OTHER,
                        Optional.empty()));
    }

    /**
     * Records a write by an object that stores itself, as in {@code record.store()}, or by a repository. If the
     * receiver's type is unknown, it is treated as a jOOQ record of any table.
     */
    public void own(Expression.Call call) {
        StaticType type = body.callees().calledOn(call);
        Predicate<StaticType> isOtherRepository = each -> !each.name().equals(type.name())
                && new Repositories(body.module()).entity(each).isPresent();
        boolean unknown = body.callees()
                .ownerOrSelf(call)
                .filter(owner -> !owner.equals(Names.OBJECT))
                .isEmpty();
        // Kotlin casts a choice of repositories to their raw supertype, which could be that of any table.
        boolean isChoice = body.file().isKotlin() && receivers(call).allMatch(isOtherRepository);
        if (!isChoice) {
            own(unknown ? StaticType.of(UpdatableRecords.ANY) : type, call.span(), call.name());
        }
        receivers(call).distinct().filter(isOtherRepository).forEach(each -> own(each, call.span(), call.name()));
    }

    private Stream<StaticType> receivers(Expression.Call call) {
        return body.types().alternatives(body.types().receiver(call)).map(body.types()::type);
    }

    /** Records a write by a repository, an active record or a data access object. */
    public void own(StaticType type, Span at, String method) {
        Optional<StaticType> rows = new Repositories(body.module()).entity(type);
        Optional<Entity> entity = Entities.of(body.module()).of(type.name());
        if (rows.isPresent() && new Repositories(body.module()).isAssumed(type.name())) {
            assumed(rows.get(), at, method);
        } else if (rows.isPresent()) {
            rows(rows.get(), at, method);
        } else if (entity.isPresent()) {
            add(body, entity.get(), at, method);
        } else {
            StoredRecords.of(type.name(), body.module()).ifPresent(record -> add(body, record, at, method));
        }
    }

    /**
     * Records a call on a type that is only assumed to be a repository. Only the method's name suggests that the call
     * writes, so the write is reported as unverifiable.
     */
    private void assumed(StaticType rows, Span at, String method) {
        Entities entities = Entities.of(body.module());
        List<TableName> tables = new Generics(body.module())
                .possibleTypes(rows).stream()
                        .flatMap(type -> entities.ofRows(type).stream())
                        .flatMap(entity ->
                                Stream.concat(entity.tables().stream(), entities.ofSubclasses(entity).stream()))
                        .toList();
        if (!tables.isEmpty()) {
            add(body, TextExpression.hole(at.start()), at, method).among(tables);
        }
    }

    /** Records a write of the entity type {@code rows}, which may be a type variable, as in {@code Repository<T>}. */
    private void rows(StaticType rows, Span at, String method) {
        if (!rows.isVariable()) {
            Entities.of(body.module()).ofRows(rows.name()).ifPresent(entity -> {
                add(body, entity, at, method);
                subclasses(entity, at, method);
            });
        } else {
            ofUnknownClass(at, method, new Generics(body.module()).possibleTypes(rows));
        }
    }

    private static void add(MethodState body, String record, Span at, String method) {
        if (UpdatableRecords.isAny(record)) {
            add(body, TextExpression.hole(at.start()), at, method).amongAll();
            return;
        }
        add(body, literal(StoredRecords.table(record, body.module()), at), at, method);
    }

    /**
     * Records a possible write to the tables of an entity's subclasses, because the saved object may be an instance of
     * a subclass.
     */
    private void subclasses(Entity entity, Span at, String method) {
        List<TableName> more = Entities.of(body.module()).ofSubclasses(entity);
        if (!more.isEmpty()) {
            add(body, TextExpression.hole(at.start()), at, method).among(more, entity.tables());
        }
    }

    /** Records a generated write to each table of an entity. */
    private static void add(MethodState body, Entity entity, Span at, String method) {
        for (TableName table : entity.tables()) {
            add(body, literal(table.toString(), at), at, method);
        }
    }

    /** Records a write of the table that an argument names. */
    public void table(Expression.Call call, String owner, Operation.WritesTable writes) {
        Expression table = call.arguments().get(writes.table());
        Value named = evaluator.read(table);
        TextExpression name = Value.DeclaredText.textOf(named)
                .or(() -> new BuilderNames(body, evaluator).table(table).map(Value.Fragment::text))
                .orElseGet(() -> evaluator.text(named, table.span()));
        String method = call.name().equals(BodySyntax.CONSTRUCTOR) ? "new " + Names.simple(owner) : call.name();
        SqlUse use = named(name, table.span(), method);
        writes.verb().ifPresent(verb -> {
            use.generated(
                    "the " + verb + " of " + method + "()",
                    switch (verb) {
                        case "UPDATE" -> Effect.UPDATE;
                        case "DELETE" -> Effect.DELETE;
                        default -> Effect.OTHER;
                    });
            use.kind(verb);
        });
    }

    /**
     * Records a write to the table with this name. If the name is computed at run time, it may be any declared table,
     * even one without an entity.
     */
    private SqlUse named(TextExpression table, Span at, String method) {
        Expansion.Values names = Expansion.all(table);
        SqlUse use = add(
                body,
                names.complete() ? table : TextExpression.either(table, TextExpression.hole(at.start())),
                at,
                method);
        if (!names.complete()
                || names.alternatives().stream().anyMatch(each -> each.atUse().hasHoles())) {
            use.amongAll();
        }
        return use;
    }

    /** Records a generated statement, which has no epoch predicate. */
    public static SqlUse add(MethodState body, TextExpression table, Span at, String method) {
        SqlUse use =
                new SqlUse(literal(PLACEHOLDER, at).then(table), at, true, Optional.empty(), Operation.Language.SQL);
        use.generated(method + "()", effectOf(method));
        body.uses().add(use);
        return use;
    }

    private static Effect effectOf(String method) {
        if (ManagedEntities.deletes(method)) {
            return Effect.DELETE;
        }
        return ManagedEntities.updates(method) ? Effect.GENERATED_UPDATE : Effect.OTHER;
    }

    /** Returns the table of a generated write, if it is known. */
    public static Optional<TableName> table(SqlUse generated) {
        return Expansion.of(generated.text()).stream()
                .map(each -> each.atUse())
                .filter(text -> !text.hasHoles() && text.text().startsWith(PLACEHOLDER))
                .map(text -> Names.table(text.text().substring(PLACEHOLDER.length())))
                .findFirst();
    }

    private static TextExpression literal(String text, Span at) {
        return TextExpression.literal(text, at.start());
    }

    /** Returns the entity type of an expression or of its elements. */
    private Optional<Entity> entity(Expression expression) {
        Entities entities = Entities.of(body.module());
        return types(expression).flatMap(type -> entities.of(type).stream()).findFirst();
    }

    private Stream<String> types(Expression expression) {
        return candidates(expression).filter(StaticType::isKnown).map(StaticType::name);
    }

    /**
     * Returns the types that an argument may store: its own type, and its element types if it is a collection such as
     * {@code List<Stock>}.
     */
    private Stream<StaticType> candidates(Expression expression) {
        StaticType type = body.types().type(expression);
        return Stream.concat(
                Stream.of(type).filter(each -> !each.isContainer()),
                type.arguments().stream().map(StaticType::content));
    }

    /**
     * Records the write by an object such as {@code new JpaItemWriter<Stock>()}, whose type argument is the entity.
     * With {@code <>}, the entity is taken from the type of the assigned variable or the method's return type.
     */
    public void typeArgument(Expression.New created) {
        BodyTypes types = body.types();
        Expression whole = created;
        while (types.syntax().parent(whole).isPresent()) {
            whole = types.syntax().parent(whole).orElseThrow();
        }
        StaticType own = written(types.type(created));
        boolean inferred = types.type(created).arguments().isEmpty() && (own.isVariable() || !own.isKnown());
        rows(inferred ? written(new LambdaParameters(types).target(whole)) : own, created.span(), "write");
    }

    /**
     * Returns the entity type that a writer stores: {@code Stock} for {@code JpaItemWriter<Stock>}, or for a class that
     * extends it.
     */
    private StaticType written(StaticType writer) {
        return new Generics(body.module())
                .supertype(writer, ImplicitWrites::writesTypeArgument)
                .orElse(writer)
                .argument(0);
    }

    private static boolean writesTypeArgument(String type) {
        return Libraries.ALL.operations(type, BodySyntax.CONSTRUCTOR).contains(new Operation.WritesTypeArgument());
    }
}
